// Finds text that a translation leaves in English or that doesn't fit. `language.rs` calls `inspect`.

/** @returns {{ node: Node, element: Element, text: string }[]} */
function pageTexts() {
  const texts = [];
  const nodes = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT | NodeFilter.SHOW_ELEMENT);
  for (let node = nodes.nextNode(); node; node = nodes.nextNode()) {
    const element = node instanceof Element ? node : node.parentElement;
    if (!element || element.closest('script, style, noscript, textarea, body [lang="en"]')) continue;
    const values = node === element ? ['aria-label', 'title', 'placeholder'].map((name) => element.getAttribute(name)) : [node.nodeValue];
    for (const value of values) if (value && /\p{L}{2}/u.test(value)) texts.push({ node, element, text: value.trim() });
  }
  return texts;
}

/**
 * The nearest box that cuts the text off, or that the text sticks out of.
 * @param {Node} node
 * @returns {Element | null}
 */
function tooSmall(node) {
  const range = document.createRange();
  range.selectNode(node);
  const text = range.getBoundingClientRect();
  for (let box = node.parentElement; box && text.width; box = box.parentElement) {
    const style = getComputedStyle(box);
    if (['inline', 'contents'].includes(style.display)) continue;
    const edge = box.getBoundingClientRect();
    // text for screen readers, or the anchor of a sticky heading
    if (edge.width <= 1 || edge.height <= 1) return null;
    if (text.right > edge.right + 1 || text.left < edge.left - 1) return box;
    if (['auto', 'scroll'].includes(style.overflowY)) return null;
    if (text.bottom > edge.bottom + 4) return box;
    if (['absolute', 'fixed'].includes(style.position)) return null;
  }
  return null;
}

/**
 * Without `before`, returns the page's texts. Given those, returns the new findings about the translated page.
 * @param {Set<string>} reported
 * @param {string[]} [before]
 * @returns {string[]}
 */
// oxlint-disable-next-line no-unused-vars
function inspect(reported, before) {
  if (!before) return pageTexts().map(({ text }) => text);
  const english = new Set(before);
  const findings = pageTexts().flatMap(({ node, element, text }) => {
    // users' own text is isolated for its writing direction
    if (english.has(text)) return element.closest('bdi, [dir="auto"], datalist') ? [] : `unchanged: ${text}`;
    const box = node !== element && !element.closest('.visually-hidden') && tooSmall(node);
    return box ? `clipped by ${[box.localName, ...box.classList].join('.')}: ${text}` : [];
  });
  return findings.filter((finding) => !reported.has(finding) && reported.add(finding));
}
