// Names come from users, so they go into the page only as textContent.
const element = id => document.getElementById(id);
const show = new URLSearchParams(location.search).get('show') || 'hamlet';
const DONE = {hold: 'held', confirm: 'bought', release: 'released'};
const REASONS = {
  Taken: 'somebody else has taken it',
  NotHeld: 'your hold has expired',
  AlreadySold: 'you have already bought it',
};

let bookings = new Map(); // by seat number
let urls = [location.origin]; // of all members
let url = location.origin; // of the member that this page uses
let source; // the stream from that member
let overview; // its latest answer; undefined while it does not answer
let clockOffset = 0;
let isSynced = false;

function follow() {
  source?.close();
  isSynced = false;
  let copy;
  source = new EventSource(`${url}/shows/${encodeURIComponent(show)}/live`);
  source.onmessage = message => {
    const update = JSON.parse(message.data);
    // After a reset, the former seats stay on the page until the new copy is complete.
    if (update.kind === 'reset') [copy, isSynced] = [new Map(), false];
    if (update.kind === 'put') copy.set(update.key.number, update.value);
    if (update.kind === 'remove') copy.delete(update.key.number);
    if (update.kind === 'synced') [bookings, isSynced] = [copy, true];
    render();
  };
}

// The browser itself reconnects only to the same member. If that one is gone or cut off, the page tries the next.
async function poll() {
  try {
    const response = await fetch(`${url}/overview`, {signal: AbortSignal.timeout(3000)});
    overview = response.ok ? await response.json() : undefined;
  } catch (unreachable) {
    overview = undefined;
  }
  if (overview) {
    clockOffset = overview.now - Date.now();
    urls = overview.urls.length > 0 ? overview.urls : urls;
  }
  const isUsable = overview && overview.members.filter(member => member.role === 'DOWN').length
      < overview.members.length / 2;
  const next = isUsable ? url : urls[(urls.indexOf(url) + 1) % urls.length];
  if (next !== url || !source || source.readyState === EventSource.CLOSED) {
    url = next;
    follow();
  }
  render();
  setTimeout(poll, 500);
}

async function send(action, number) {
  const say = text => element('message').textContent = `Seat ${number}: ${text}`;
  try {
    const response = await fetch(`${url}/${action}`, {
      method: 'POST',
      headers: {'Content-Type': 'application/json'},
      body: JSON.stringify({seat: {show, number}, customer: element('customer').value}),
    });
    const problem = response.ok ? undefined : await response.json();
    say(problem ? REASONS[problem.reason] ?? problem.detail : DONE[action]);
  } catch (unreachable) {
    say('the member did not answer. If the seat does not change, try again.');
  }
}

const isMine = booking => booking?.customer === element('customer').value;
const heldByMe = () =>
    [...bookings].filter(([, booking]) => isMine(booking) && booking.heldUntil).map(([number]) => number);

function addSeat(number) {
  const button = element('seats').appendChild(document.createElement('button'));
  button.id = `seat-${number}`;
  button.append(...['b', 'small', 'small'].map(tag => document.createElement(tag)));
  button.children[0].textContent = number;
  button.onclick = () => send(isMine(bookings.get(number)) ? 'release' : 'hold', number);
}

function renderSeat(button, booking) {
  const state = !booking ? 'free' : booking.heldUntil ? 'held' : 'sold';
  const seconds = Math.max(0, Math.ceil((Date.parse(booking?.heldUntil) - Date.now() - clockOffset) / 1000));
  button.className = isMine(booking) ? `${state} mine` : state;
  button.title = button.children[1].textContent = booking?.customer ?? '';
  button.children[2].textContent = {free: '', held: `${seconds} s`, sold: 'sold'}[state];
}

function renderMember(member) {
  const item = document.createElement('li');
  item.className = member.role.toLowerCase();
  item.textContent = `${member.name} ${item.className.replace('_', '-')}`;
  return item;
}

function render() {
  const seats = element('seats');
  while (seats.children.length < overview?.seatCount) addSeat(seats.children.length + 1);
  [...seats.children].forEach((button, index) => renderSeat(button, bookings.get(index + 1)));
  element('members').replaceChildren(...(overview?.members ?? []).map(renderMember));
  element('confirm').disabled = heldByMe().length === 0;

  const hasLeader = overview?.members.some(member => member.role === 'LEADER');
  const isLive = hasLeader && isSynced && source.readyState === EventSource.OPEN;
  const waiting = overview && !hasLeader ? 'Waiting for a leader…' : 'Connecting…';
  const status = isLive ? `Live from ${overview.node}` : waiting;
  seats.className = isLive ? '' : 'stale';
  // A screen reader repeats a status whenever it is set.
  if (element('connection').textContent !== status) element('connection').textContent = status;
}

element('show').textContent = show;
element('customer').value = `guest ${Math.floor(Math.random() * 1000)}`;
element('confirm').onclick = () => heldByMe().forEach(number => send('confirm', number));
setInterval(render, 250);
poll();
