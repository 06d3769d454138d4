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
/** Returns a function that stops watching, and gives the longest time in which no timer could run. */
function watchSilence() {
  let last = performance.now()
  let longest = 0
  const timer = setInterval(() => {
    const now = performance.now()
    longest = Math.max(longest, now - last)
    last = now
  })
  return () => {
    clearInterval(timer)
    return longest
  }
}
