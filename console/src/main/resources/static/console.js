// Keeps a page up to date by fetching it again, and shows its times in the reader's zone.
// Pages and forms also work without this script.
import {HELD, LATE, morph} from './morph.js';

const TIMEOUT_MS = 15_000;
const TOAST_MS = 6_000;
const COUNT_MS = 5_000;
// After this time, the same values in a form are a new action.
const UNANSWERED_MS = 300_000;

const main = document.querySelector('main');
const live = document.querySelector('#live');
const count = document.querySelector('#count');
const toast = document.querySelector('#toast');
const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
// The Swedish locale has the same format as the server: 2026-01-31 08:00:00.
const clock = new Intl.DateTimeFormat('sv', {dateStyle: 'short', timeStyle: 'medium'});
let toastTimer;
let loads = 0;

function localize(root) {
  for (const time of root.querySelectorAll('time')) {
    const at = new Date(time.dateTime);
    if (!isNaN(at)) time.textContent = clock.format(at);
  }
  root.querySelector('input[name=zone]')?.setAttribute('value', zone);
}

function say(text) {
  if (toast.textContent !== text) toast.textContent = text;
  clearTimeout(toastTimer);
  toastTimer = setTimeout(() => toast.replaceChildren(), TOAST_MS);
}

// Fetches a page and patches it into the current one. After a failure, the current content stays.
async function load(url, options, onAnswer) {
  const number = ++loads;
  try {
    const response = await fetch(url, {...options, signal: AbortSignal.timeout(TIMEOUT_MS)});
    if (response.status === 401) return location.reload();
    const page = parse(await response.text());
    if (!response.ok) return say((page.querySelector('.problem') ?? page.body).textContent);
    onAnswer?.();
    if (number !== loads) return; // A slow response must not overwrite a newer one.
    if (page.querySelector(LATE)) say('A source is slow to answer. Some of this page may be out of date.');
    localize(page);
    morph(main, page.querySelector('main'));
    morph(count, page.querySelector('#count'));
  } catch {
    say(options
      ? 'The console has not answered. The action may have happened. It is safe to repeat.'
      : 'The console does not answer. This page may be out of date.');
  }
}

async function keepUpToDate() {
  while (main.dataset.refreshMs) {
    await pause(main.dataset.refreshMs);
    if (isWatched()) await load(location.href);
    labelLive();
  }
}

async function keepCounting() {
  for (;;) {
    try {
      const response = isWatched() && await fetch('/attention/count', {signal: AbortSignal.timeout(TIMEOUT_MS)});
      if (response.ok) count.textContent = parse(await response.text()).querySelector('#count').textContent;
    } catch {
      count.textContent = '?';
    }
    await pause(COUNT_MS);
  }
}

function isWatched() {
  return !document.hidden && live.ariaPressed === 'true';
}

function pause(ms) {
  return new Promise(resolve => setTimeout(resolve, ms));
}

function parse(html) {
  return new DOMParser().parseFromString(html, 'text/html');
}

function labelLive() {
  const whenOn = main.querySelector(HELD) ? 'Held' : 'Live';
  live.textContent = live.ariaPressed === 'true' ? whenOn : 'Paused';
}

// Until its answer has arrived, a form keeps its id, even across updates and the Back button, so that the server
// recognizes it. Forms marked with data-stay keep the scroll position and the focus.
function submit(event) {
  const {target: form, submitter} = event;
  const {formId} = form.elements;
  sessionStorage.removeItem('navigating');
  if (!formId) return;
  if (submitter?.ariaDisabled) return event.preventDefault();
  const url = submitter?.getAttribute('formaction') ?? form.action;
  const body = () => new URLSearchParams(new FormData(form, submitter));
  formId.value = '';
  const request = `${url} ${body()}`;
  const sent = JSON.parse(sessionStorage.getItem(request));
  formId.value = sent?.until > Date.now() ? sent.id : crypto.getRandomValues(new Uint32Array(4)).join('-');
  sessionStorage.setItem(request, JSON.stringify({id: formId.value, until: Date.now() + UNANSWERED_MS}));
  if ('stay' in form.dataset) {
    event.preventDefault();
    load(url, {method: 'POST', body: body()}, () => sessionStorage.removeItem(request));
  } else {
    sessionStorage.setItem('navigating', request);
  }
}

// Forgets the form that has led to this page. A page that reports a failure can be reloaded to send it again.
function noteAnswer() {
  if (main.querySelector('[data-failure]')) return;
  const [navigation] = performance.getEntriesByType('navigation');
  if (navigation?.redirectCount > 0 || main.querySelector('[data-answer]')) {
    sessionStorage.removeItem(sessionStorage.getItem('navigating'));
  }
  sessionStorage.removeItem('navigating');
}

// Leaves a confirmation, or releases a list that is held.
function dismiss() {
  main.querySelector('[data-close]')?.click();
  for (const list of main.querySelectorAll(HELD)) {
    list.querySelectorAll('details[open]').forEach(details => details.open = false);
    list.querySelector(':focus')?.blur();
  }
}

addEventListener('submit', submit);
// A double click is one action, however fast the first click is answered.
addEventListener('click', event => {
  if (event.detail > 1 && event.target.closest('form[method=post] button')) event.preventDefault();
});
addEventListener('keydown', ({key, isComposing, target}) => {
  if (key === 'Escape' && !isComposing && target.type !== 'search') dismiss();
});
addEventListener('input', ({target}) => {
  if (target.dataset.clears) target.form.elements[target.dataset.clears].value = '';
});
live.addEventListener('click', () => {
  live.ariaPressed = String(live.ariaPressed !== 'true');
  labelLive();
});

noteAnswer();
document.querySelector('#zone').textContent = zone;
localize(main);
keepUpToDate();
if (main.dataset.refreshMs) keepCounting();
