const [count, done] = arguments
const one = (selector) => document.querySelector(selector)
const card = () => one('.approval-detail')?.getAttribute('aria-label')
const until = (there) => new Promise((go, fail) => {
  const observer = new MutationObserver(() => {
    if (!there()) return
    observer.disconnect()
    clearTimeout(timer)
    go()
  })
  const timer = setTimeout(() => fail(new Error(`nothing came of: ${there}`)), 10000)
  observer.observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true })
})
;(async () => {
  const took = []
  for (let i = 0; i < count; i++) {
    // somebody reads it
    await pause(400 + 400 * Math.random())
    const before = card()
    const next = until(() => card() && card() !== before && one('#approve'))
    const begun = performance.now()
    document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key: 'a', bubbles: true, cancelable: true }))
    await next
    await beat()
    await task()
    took.push(performance.now() - begun)
  }
  done({ took })
})().catch((error) => done({ error: String(error) }))
