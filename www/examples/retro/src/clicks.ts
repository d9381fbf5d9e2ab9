// The first click of a double click often puts another button under the pointer, such as the next
// card's Delete. So the page ignores the second click, except on a button with `data-repeats`.
function ignoreRepeat(event: MouseEvent) {
  const control = (event.target as Element).closest('button, a, label')
  if (event.detail < 2 || !control || control.hasAttribute('data-repeats')) return
  event.preventDefault()
  event.stopPropagation()
}

addEventListener('click', ignoreRepeat, { capture: true })
