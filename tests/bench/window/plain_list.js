// A list of plain text, as high and as wide as that of the program: what this machine takes to scroll at all.
const list = document.createElement('ul')
list.id = 'plain'
// the security policy allows no style that is written as an attribute
Object.assign(list.style, { height: '700px', width: '384px', margin: '0', overflow: 'auto' })
for (let i = 0; i < arguments[0]; i++) {
  const row = document.createElement('li')
  row.style.height = '68px'
  row.textContent = `Loaf ${i} of a thousand: rye from the old oven`
  list.append(row)
}
document.querySelector('h1').replaceWith(list)
