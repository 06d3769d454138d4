// The page's half of `sendoff serve --browser`: the window's `invoke` over HTTP, with links, downloads and notifications.
// `ui/state/src/browser.rs` reads what this puts on `globalThis`.
'use strict'

/** @typedef {'open' | 'lost' | 'refused'} Connection */
/** @typedef {{ body: Record<string, unknown>, caller: number }} Payload */
/** @typedef {{ number: number, title: string, body: string }} Notice */
/** @typedef {{ newest: number, events: { event: string }[], notices: Notice[] }} News */
/** @typedef {{ inBrowser: boolean, connection: Connection, hasUnsavedTyping?: () => boolean, __TAURI_INTERNALS__: object }} Shared */

{
  const page = /** @type {typeof globalThis & Shared} */ (globalThis)
  const SECRET = /^#secret=([0-9a-f]*)/
  /** Browsers finish a request of up to 64 KiB after its page has gone. */
  const KEEPALIVE_MAX = 60_000
  /** How soon another tab takes over the waiting when a tab is closed. */
  const TAKE_OVER_MS = 3000

  let isLeaving = false
  /** Events may have been missed, or be numbered anew by a restarted server. */
  let wasInterrupted = false
  /** A notification was clicked here, so this tab shows what it leads to. */
  let wasClicked = false

  /** @param {Connection} state */
  const report = (state) => {
    wasInterrupted ||= state !== 'open'
    if (page.connection === state || isLeaving) return
    page.connection = state
    dispatchEvent(new Event('connection'))
  }

  /** @param {string} path @param {object} payload @param {string | null} secret */
  const send = (path, payload, secret) => {
    const body = JSON.stringify(payload)
    const keepalive = isLeaving && new Blob([body]).size < KEEPALIVE_MAX
    const headers = { authorization: `Bearer ${secret}` }
    // under the page's `no-referrer`, a browser may send `Origin: null`
    return fetch(path, { method: 'POST', headers, body, keepalive, credentials: 'omit', referrerPolicy: 'same-origin' })
  }

  /**
   * Stores a link's secret if it is the server's, so that an old link locks out no tab. Storage is separate for each port.
   * Returns whether it is a new one.
   * @param {string} secret
   */
  const adopt = async (secret) => {
    const response = await send('/call/get_update', {}, secret).catch(() => null)
    const isNew = response?.ok === true && localStorage.getItem('secret') !== secret
    if (isNew) localStorage.setItem('secret', secret)
    return isNew
  }

  // the restarted server may be another version, or have another workspace
  const startOver = () => {
    if (!page.hasUnsavedTyping?.()) location.reload()
  }

  const offered = SECRET.exec(location.hash)?.[1]
  if (offered !== undefined) history.replaceState(null, '', '/')
  const adopted = offered === undefined ? null : adopt(offered)

  // a link that is pasted into an open tab changes only the fragment, and the router must not see it
  addEventListener('popstate', (event) => {
    if (SECRET.test(location.hash)) event.stopImmediatePropagation()
  })
  addEventListener('hashchange', async (event) => {
    const pasted = SECRET.exec(new URL(event.newURL).hash)?.[1]
    if (pasted === undefined) return
    event.stopImmediatePropagation()
    history.replaceState(null, '', event.oldURL)
    if (await adopt(pasted)) startOver()
  })
  addEventListener('storage', ({ key, newValue }) => {
    if (key === 'secret' && newValue) startOver()
    // all tabs show one workspace, and an open editor would write the old one's post into the new one
    if (key === 'workspace-opened') {
      history.replaceState(null, '', '/')
      location.reload()
    }
  })

  addEventListener('beforeunload', (event) => {
    if (page.hasUnsavedTyping?.()) event.preventDefault()
  })
  // before the editor's own listener, which then saves
  addEventListener('pagehide', () => { isLeaving = true })
  addEventListener('pageshow', () => { isLeaving = false })

  /** @param {unknown} cause @returns {never} */
  const lost = (cause) => {
    report('lost')
    throw { code: 'internal', message: 'This page can’t reach Sendoff.', retry: true, detail: String(cause) }
  }

  /** @param {string} name @param {Blob} content */
  const download = (name, content) => {
    const link = Object.assign(document.createElement('a'), { href: URL.createObjectURL(content), download: name })
    link.click()
    setTimeout(() => URL.revokeObjectURL(link.href), 60_000)
  }

  /** @param {Response} response @returns {Promise<unknown>} */
  const read = async (response) => {
    const { headers } = response
    const [link, name] = [headers.get('sendoff-open'), headers.get('sendoff-download')]
    if (link) open(link, '_blank', 'noopener,noreferrer')
    if (!name) return headers.get('content-type') === 'application/json' ? response.json() : response.arrayBuffer()
    const [both, length] = [await response.blob(), Number(headers.get('sendoff-reply-length'))]
    download(decodeURIComponent(name), both.slice(length, both.size, 'application/octet-stream'))
    return both.slice(0, length).arrayBuffer()
  }

  /** Rejects with the contract's `ApiError`. @param {string} path @param {object} payload */
  const post = async (path, payload) => {
    await adopted
    const response = await send(path, payload, localStorage.getItem('secret')).catch(lost)
    const answer = await read(response).catch(lost)
    if (response.status === 401) {
      report('refused')
      throw { code: 'internal', message: 'This page needs Sendoff’s current link.', retry: true }
    }
    report('open')
    if (!response.ok) throw answer
    return answer
  }

  /** @param {Notice} notice */
  const notify = ({ number, title, body }) => {
    const shown = new Notification(title, { body, icon: 'icon.svg' })
    shown.addEventListener('click', () => {
      focus()
      shown.close()
      wasClicked = true
      post(`/notice/${number}`, {}).catch(console.error)
    })
  }

  const tabs = new BroadcastChannel('events')

  /**
   * All tabs share six connections, so only one tab waits at the server, and it wakes the others.
   * @param {Payload} payload
   */
  const nextEvents = async (payload) => {
    const woken = new Promise((wake) => {
      tabs.onmessage = wake
      setTimeout(wake, TAKE_OVER_MS)
    })
    // a number that was never given is answered with "everything changed"
    const after = wasInterrupted ? Number.MAX_SAFE_INTEGER : payload.body.after
    const notifies = globalThis.Notification?.permission === 'granted'
    const { news, hasWaited } = await navigator.locks.request('events', { ifAvailable: true }, async (lock) => {
      const flags = [lock ? '' : 'at_once', notifies ? 'notify' : ''].join('&')
      const news = /** @type {News} */ (await post(`/call/next_events?${flags}`, { ...payload, body: { after } }))
      return { news, hasWaited: lock !== null }
    })
    if (after === Number.MAX_SAFE_INTEGER) wasInterrupted = false
    news.notices.forEach(notify)
    if (hasWaited) tabs.postMessage(null)
    else if (news.newest === after) await woken
    const here = news.events.filter(({ event }) => wasClicked || !event.startsWith('open_'))
    if (here.some(({ event }) => event.startsWith('open_'))) wasClicked = false
    return { newest: news.newest, events: here }
  }

  page.inBrowser = true
  page.connection = 'open'
  page.__TAURI_INTERNALS__ = {
    /** @param {string} name @param {Payload} payload */
    invoke: (name, payload) => (name === 'next_events' ? nextEvents(payload) : post(`/call/${name}`, payload ?? {})),
  }
}
