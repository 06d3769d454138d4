// Loaded with --import. The PDS has no setting for the cost of its password hashes, and every test creates accounts.
import crypto from 'node:crypto'

const { scrypt } = crypto
crypto.scrypt = (password, salt, length, done) => scrypt(password, salt, length, { N: 2 }, done)
