// Patches a DOM subtree to match its newer version. Existing nodes are reused, which preserves focus, selection,
// typed text and open details.

// Lists that are not updated while an entry is hovered, focused or expanded.
export const HELD = '[data-steady]:has(a:hover, :focus-visible, details[open])';
// Cards whose data timed out. They keep their previous content.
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

// Finds the existing node to reuse. Only a match by id may skip, and thus remove, preceding elements.
function findTwin(first, wanted) {
  for (let node = first; node; node = node.nextSibling) {
    if (node.nodeName === wanted.nodeName && node.id === wanted.id) return node;
    if (!wanted.id && node.nodeType === Node.ELEMENT_NODE) break;
  }
  return null;
}
