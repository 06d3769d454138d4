const [passphrase, drafts, done] = arguments
const TICK = 4
// a change of the page is laid out and painted within so many milliseconds
const DRAWING = 100
let changed = -Infinity
new MutationObserver(() => { changed = performance.now() })
  .observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true })
// how late each tick is for as long as `work` takes: those near a change of the page, and the others
const late = async (work) => {
  const drawing = [], waiting = []
  let goesOn = true
  const ended = work().finally(() => { goesOn = false })
  while (goesOn) {
    const asked = performance.now()
    await pause(TICK)
    ;(changed > asked - DRAWING ? drawing : waiting).push(performance.now() - asked - TICK)
  }
  await ended
  return { drawing, waiting }
}
;(async () => {
  const rest = await late(() => pause(2000))
  await ask('unlock_vault', { passphrase })
  const begun = performance.now(), duration = []
  const busy = await late(async () => {
    await ask('sync_now')
    while ((await ask('get_team')).waiting_count > 0) await pause(50)
    while ((await ask('count_posts')).draft < drafts) await pause(50)
    duration.push(performance.now() - begun)
    await pause(500)
  })
  const times = { 'at rest': rest.waiting, 'while it catches up': busy.waiting, 'while it draws what came': busy.drawing, duration }
  done({ names: Object.keys(times), ...times })
})().catch((error) => done({ error: JSON.stringify(error) }))
