const [selector, done] = arguments
const beat = () => new Promise(requestAnimationFrame)
;(async () => {
  const list = document.querySelector(selector)
  list.scrollTop = 0
  await beat()
  let last = await beat(), longest = 0
  for (let frame = 0; frame < 150; frame++) {
    // as far as a quick turn of the wheel goes
    list.scrollTop += 240
    const now = await beat()
    longest = Math.max(longest, now - last)
    last = now
  }
  done({ longest: [longest] })
})().catch((error) => done({ error: String(error) }))
