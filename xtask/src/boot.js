// Starts the interface. A file of its own, because the content security policy allows no inline script.
// The shell's `ahead.rs` may have begun to compile a file already, and skips those that are named here.
const compiling = globalThis.compiledAhead ??= new Map()
const compileFile = (name) => {
  const ahead = compiling.get(name)
  compiling.set(name, null)
  return ahead ?? WebAssembly.compileStreaming(fetch(`./${name}`))
}
// compiled before the code that takes it is there
const wasm = compileFile('sendoff-ui_bg.wasm')

// For `__wasm_split.js`. A file is instantiated once, because that sets its variables. One that failed is tried again.
const loading = new Map()
const loadFile = (name, exports) => {
  if (!loading.has(name)) {
    const loaded = compileFile(name).then((module) => WebAssembly.instantiate(module, { __wasm_split: exports }))
    loaded.catch(() => loading.delete(name))
    loading.set(name, loaded)
  }
  return loading.get(name)
}
globalThis.loadGroup = async (names, exports, callback, data) => {
  const results = await Promise.allSettled(names.map((name) => loadFile(name, exports)))
  const failed = results.find(({ status }) => status === 'rejected')
  if (failed) console.error(failed.reason)
  exports.__indirect_function_table.get(callback)(data, !failed)
}

// For `ui/state/src/i18n/load.rs`. The language that was used last is fetched while the code compiles.
const texts = new Map()
// English is British, except in these regions
const ENGLISH = { US: 'en-US', PH: 'en-US', CA: 'en-CA' }
const english = navigator.language.split(/[-_]/).slice(1).map((part) => ENGLISH[part]).find(Boolean) ?? 'en'
const textsOf = (code) => {
  const file = code === 'en' ? english : code
  if (!texts.has(code)) texts.set(code, fetch(`./texts/${file}.json`).then((response) => response.json()))
  return texts.get(code)
}
globalThis.fetchTexts = (code) => textsOf(code).catch(showFailure)

// The font is unpacked meanwhile too, and set up in each size and weight of the first screen, for as long as there is nothing else
// to do. If it does not come, the system's is taken.
const FONTS = ['regular sm', 'medium md', 'regular md', 'strong md', 'strong xs', 'medium sm', 'strong sm', 'regular xs', 'strong lg', 'strong xl']
let isCompiled = false
const prepareFonts = async () => {
  await document.fonts.load('1em Inter')
  const sample = document.createElement('p')
  sample.textContent = 'The quick brown fox jumps over a lazy dog. 0123456789:'
  for (const [weight, size] of FONTS.map((font) => font.split(' '))) {
    if (isCompiled) return
    sample.style.font = `var(--${weight}) var(--t-${size}) var(--font)`
    document.body.append(sample)
    sample.getBoundingClientRect()
    sample.remove()
    await new Promise((go) => setTimeout(go))
  }
}
prepareFonts().catch(() => {})

document.documentElement.classList.toggle('in-software', globalThis.drawnInSoftware === true)

// the newest features that the styles can't do without
const isTooOld = !CSS.supports('color', 'color-mix(in srgb, red, blue)') || !CSS.supports('grid-template-columns', 'subgrid')

const start = async () => {
  if (isTooOld) return say('Sendoff needs a newer web view. Update macOS or Safari, Microsoft Edge WebView2 on Windows, or WebKitGTK on Linux. If you opened Sendoff in a browser, update the browser.')
  textsOf(globalThis.localStorage?.getItem('language') ?? 'en')
  const { default: init } = await import('./sendoff-ui.js')
  const compiled = await wasm
  isCompiled = true
  // answers that the shell has not handed over by now would be old when they are taken
  globalThis.answeredAhead ??= new Map()
  await init({ module_or_path: compiled })
}

// What ends the interface without a panic: a trap, a stack that is too deep, an exception that went through it. What it had
// borrowed stays borrowed, and nothing of the page moves any more. It is written down under the names of `platform.rs`, and
// the page is loaded anew; one that comes back sooner than ten seconds is not helped by that.
const endsInterface = (error) =>
  error instanceof WebAssembly.RuntimeError || (error instanceof Error && /wasm/.test(error.stack ?? ''))

const mend = (error) => {
  if (!endsInterface(error)) return
  const now = Date.now()
  const since = Math.abs(now - Number(localStorage.getItem('fault-at') ?? 0))
  // a panic said more about itself a moment ago
  if (since < 1000) return
  localStorage.setItem('fault', `${error}\n${error.stack ?? ''}`.slice(0, 4000))
  localStorage.setItem('fault-at', String(now))
  if (since > 10000) location.reload()
}

addEventListener('error', ({ error }) => mend(error))
addEventListener('unhandledrejection', ({ reason }) => mend(reason))

// For the shell's `unload.rs`: the route, or null if unloading the page would lose something.
const NOT_STORED = 'dialog[open], .assistant-panel, .picker, .toast.error'
const SAVED_OR_FILTER = '.paper textarea, .filter-text input, [type=checkbox], [type=radio], [type=file]'
const edited = new WeakSet()
let isZoomed = false
addEventListener('input', ({ target }) => edited.add(target), true)
addEventListener('keydown', ({ ctrlKey, metaKey, key }) => {
  if ((ctrlKey || metaKey) && ['+', '=', '-', '0'].includes(key)) isZoomed = key !== '0'
}, true)
addEventListener('wheel', ({ ctrlKey }) => { isZoomed ||= ctrlKey }, { passive: true })
// a browser asks before it closes such a tab
globalThis.hasUnsavedTyping = () => {
  const isUnsaved = (field) => edited.has(field) && field.value !== '' && !field.matches(SAVED_OR_FILTER)
  return document.querySelector('.recovery-key') !== null ||
    [...document.querySelectorAll('input, textarea')].some(isUnsaved) || globalThis.hasUnsavedWork?.() === true
}
globalThis.routeIfIdle = () =>
  isZoomed || document.querySelector(NOT_STORED) || globalThis.hasUnsavedTyping() ? null : location.hash

// in English, because the texts may be what failed to load
const say = (sentence) => {
  const message = document.createElement('p')
  message.setAttribute('role', 'alert')
  message.textContent = sentence
  document.body.append(message)
}

const showFailure = (error) => {
  console.error(error)
  say('Sendoff could not start its window. Publishing goes on in the background. Quit and start Sendoff again; if that does not help, install it again.')
}

start().catch(showFailure)
