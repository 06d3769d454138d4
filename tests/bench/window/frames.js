// Stands before each script that times frames.
const pause = (ms) => new Promise((go) => setTimeout(go, ms))
const beat = () => new Promise(requestAnimationFrame)
// Asked for in a frame, it runs after that frame was painted. Not by a MessageChannel: in WebKit that goes through another process,
// and whole frames pass meanwhile.
const task = () => new Promise((go) => {
  const heard = ({ source }) => source === window && go(removeEventListener('message', heard))
  addEventListener('message', heard)
  postMessage(0)
})
const ask = async (command, body = {}) =>
  JSON.parse(new TextDecoder().decode(await window.__TAURI_INTERNALS__.invoke(command, { body, caller: 1 })))
