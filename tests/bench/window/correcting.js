// Corrects a subtitle again and again. `correcting.rs` calls `corrections` with the helpers of `frames.js`.

/** The editor saves after 700 ms without a letter, and then loads what is stored. */
const SAVED_MS = 1500

/**
 * For each letter, the longest time in which no timer could run until it was saved.
 * @param {{ pause: (ms: number) => Promise<void>, watchSilence: () => () => number }} frames
 * @param {number} rounds
 */
// oxlint-disable-next-line no-unused-vars
async function corrections(frames, rounds) {
  const silences = []
  for (let round = 0; round < rounds; round++) {
    const longestSilence = frames.watchSilence()
    document.execCommand('insertText', false, 'a')
    await frames.pause(SAVED_MS)
    silences.push(longestSilence())
  }
  return { silences }
}
