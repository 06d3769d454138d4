const [count, done] = arguments
// the interface draws in microtasks, each of which may ask for more
const microtasks = async () => { for (let turn = 0; turn < 50; turn++) await null }
;(async () => {
  const field = document.querySelector('textarea'), mirror = document.querySelector('.mirror')
  field.focus()
  const work = [], frame = [], busy = [], shown = []
  for (let i = 0; i < count; i++) {
    // nobody types in step with the screen
    await pause(30 + 40 * Math.random())
    const begun = performance.now()
    document.execCommand('insertText', false, i % 7 ? 'a' : ' ')
    await microtasks()
    // or, with much to do, after it has let the page in
    while (mirror && !mirror.textContent.startsWith(field.value)) await task()
    const worked = performance.now()
    await beat()
    const began = performance.now()
    await task()
    const painted = performance.now()
    work.push(worked - begun)
    frame.push(painted - began)
    busy.push(worked - begun + painted - began)
    shown.push(painted - begun)
  }
  done({ work, frame, busy, shown })
})().catch((error) => done({ error: String(error) }))
