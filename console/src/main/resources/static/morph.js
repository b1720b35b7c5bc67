// Changes a part of the page to look like its newer version. Nodes that stay are not replaced, so focus, selection,
// typed text and opened details stay, too.

// A list does not move while the reader aims at an entry or reads one.
export const HELD = '[data-steady]:has(a:hover, :focus-visible, details[open])';
// One slow answer does not empty a card.
export const LATE = ':is(.card, [data-whole]):has([data-late])';

export function morph(shown, fresh) {
  if (shown.isEqualNode(fresh)) return;
  if (shown.nodeType !== Node.ELEMENT_NODE) {
    shown.nodeValue = fresh.nodeValue;
  } else if (!shown.matches(HELD) && !fresh.matches(LATE)) {
    morphAttributes(shown, fresh);
    morphChildren(shown, fresh);
  }
}

function morphAttributes(shown, fresh) {
  for (const name of shown.getAttributeNames()) {
    if (name !== 'open' && !fresh.hasAttribute(name)) shown.removeAttribute(name);
  }
  for (const {name, value} of fresh.attributes) {
    if (shown.getAttribute(name) !== value) shown.setAttribute(name, value);
  }
}

function morphChildren(shown, fresh) {
  let next = shown.firstChild;
  const removeUpTo = end => {
    while (next !== end) {
      const gone = next;
      next = next.nextSibling;
      gone.remove();
    }
  };
  for (const child of [...fresh.childNodes]) {
    const twin = findTwin(next, child);
    if (twin) {
      removeUpTo(twin);
      next = twin.nextSibling;
      morph(twin, child);
    } else {
      shown.insertBefore(child, next);
    }
  }
  removeUpTo(null);
}

// Only an id justifies dropping the elements before it.
function findTwin(first, wanted) {
  for (let node = first; node; node = node.nextSibling) {
    if (node.nodeName === wanted.nodeName && node.id === wanted.id) return node;
    if (!wanted.id && node.nodeType === Node.ELEMENT_NODE) break;
  }
  return null;
}
