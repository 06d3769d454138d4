// express-pouchdb on LevelDB in the folder that is named, with no more routes than replication needs.
import serve from 'express-pouchdb'
import PouchDB from 'pouchdb-node'

// compressed, a continuous feed is held back
const options = { mode: 'minimumForPouchDB', overrideMode: { exclude: ['compression'] } }
const app = serve(PouchDB.defaults({ prefix: `${process.argv[2]}/` }), options)
const server = app.listen(0, '127.0.0.1', () => console.log(`READY ${server.address().port}`))
// a connection that it closes between two figures would fail the request that takes it at that moment
server.keepAliveTimeout = 0
