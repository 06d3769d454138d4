// Repeats a drop or a paste whose files WebKitGTK hides, as the event that other web views send. `files.rs` is the other half.
// This runs in a script world of its own, so the page can't call it.

/** @typedef {Record<'dropped' | 'pasted', { postMessage(message: string): void }>} Handlers */
const world = /** @type {typeof globalThis & { webkit: { messageHandlers: Handlers }, incoming: object }} */ (globalThis)

/** Whether the drag that is over the window carries files from another program. */
let hasFiles = false
/** Sends the event that waits for its files. @type {((files: File[]) => void) | null} */
let waiting = null
/** Kept until it answers, so that it isn't collected. @type {HTMLInputElement | null} */
let chooser = null

/** @param {File[]} files */
function transferOf(files) {
  const transfer = new DataTransfer()
  for (const file of files) transfer.items.add(file)
  return transfer
}

/** @param {DragEvent} event */
function onDrag(event) {
  if (!event.isTrusted || !hasFiles) return
  // WebKit would write the path into a text field, or open the file
  event.preventDefault()
  event.stopImmediatePropagation()
  const { type, target, clientX, clientY } = event
  /** Returns whether the page takes the files. @param {File[]} files */
  const repeat = (files) => {
    const options = { bubbles: true, cancelable: true, clientX, clientY, dataTransfer: transferOf(files) }
    return target?.dispatchEvent(new DragEvent(type, options)) === false
  }
  if (type === 'drop') {
    waiting = repeat
    world.webkit.messageHandlers.dropped.postMessage('')
  } else if (event.dataTransfer) {
    // as in other web views, the page learns only that there are files until they are dropped
    event.dataTransfer.dropEffect = repeat([new File([], '')]) ? 'copy' : 'none'
  }
}

/** @param {ClipboardEvent} event */
function onPaste(event) {
  const { target, clipboardData: data } = event
  // a one-line field may want a file's path
  if (!event.isTrusted || !data || data.files.length > 0 || target instanceof HTMLInputElement) return
  const text = data.getData('text/plain').trim()
  const namesFiles = data.types.includes('text/uri-list') && /^(?:file:)?\//.test(text)
  // some browsers put the URL of a copied image beside it
  const namesImage = /^https?:\S+$/.test(text) && data.getData('text/html').includes('<img')
  if (text && !namesFiles && !namesImage) return
  event.preventDefault()
  if (text || !data.types.includes('text/html')) event.stopImmediatePropagation()
  waiting = (files) => {
    if (files.length > 0) {
      target?.dispatchEvent(new ClipboardEvent('paste', { bubbles: true, cancelable: true, clipboardData: transferOf(files) }))
    } else if (namesImage) {
      document.execCommand('insertText', false, text)
    }
  }
  // only after the page has read the clipboard: its owner may ignore a second request, and then WebKit freezes for 30 seconds
  setTimeout(() => world.webkit.messageHandlers.pasted.postMessage(''))
}

function takeWaiting() {
  const send = waiting
  waiting = null
  return send ?? (() => {})
}

world.incoming = {
  /** @param {boolean} withFiles */
  drag(withFiles) {
    hasFiles = withFiles
  },
  /** Opens a file chooser, which the shell answers without a dialog. */
  choose() {
    const send = takeWaiting()
    const field = Object.assign(document.createElement('input'), { type: 'file', multiple: true })
    for (const type of ['change', 'cancel']) field.addEventListener(type, () => send([...(field.files ?? [])]))
    chooser = field
    chooser.click()
  },
  /** @param {string} list Each file's name, type and Base64 content, in JSON. */
  receive(list) {
    /** @type {[string, string, string][]} */
    const files = JSON.parse(list)
    /** @param {string} base64 */
    const bytes = (base64) => {
      const binary = atob(base64)
      const all = new Uint8Array(binary.length)
      for (let at = 0; at < all.length; at++) all[at] = binary.charCodeAt(at)
      return all
    }
    takeWaiting()(files.map(([name, type, base64]) => new File([bytes(base64)], name, { type })))
  },
}

for (const type of /** @type {const} */ (['dragenter', 'dragover', 'dragleave', 'drop'])) addEventListener(type, onDrag, true)
addEventListener('dragstart', () => (hasFiles = false), true)
addEventListener('paste', onPaste, true)
