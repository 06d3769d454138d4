// Opens the sample's plan again and again. `page.rs` calls `plannedWeek` with the helpers of `frames.js`.

const PATIENCE_MS = 10000
const SETTLE_MS = 500

/** @typedef {{ pause: (ms: number) => Promise<void>, beat: () => Promise<number>, task: () => Promise<void>, watchSilence: () => () => number }} Frames */

/**
 * From the change of the route to the end of the first frame that has `count` such elements.
 * @param {Frames} frames
 * @param {string} hash
 * @param {string} selector
 * @param {number} count
 */
async function visit(frames, hash, selector, count) {
  const begun = performance.now()
  location.hash = hash
  do {
    if (performance.now() - begun > PATIENCE_MS) throw new Error(`${selector} didn't appear`)
    await frames.beat()
  } while (document.querySelectorAll(selector).length < count)
  await frames.task()
  return performance.now() - begun
}

/**
 * @param {Frames} frames
 * @param {number} rounds
 * @param {string} selector of a post
 * @param {number} posts
 */
// oxlint-disable-next-line no-unused-vars
async function plannedWeek(frames, rounds, selector, posts) {
  const opened = []
  const silences = []
  for (let round = 0; round < rounds; round++) {
    await visit(frames, '#/settings', '.bar h1', 1)
    await frames.pause(SETTLE_MS)
    const longestSilence = frames.watchSilence()
    opened.push(await visit(frames, '#/calendar/plan', selector, posts))
    // the pictures and the checks follow
    await frames.pause(SETTLE_MS)
    silences.push(longestSilence())
  }
  return { opened, silences }
}
