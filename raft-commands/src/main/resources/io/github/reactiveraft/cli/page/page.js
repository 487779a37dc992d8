// The functions that the status page and the demos share.
"use strict";
const byId = id => document.getElementById(id);

// Writes only changes, so that a screen reader does not repeat itself.
function write(element, text, style = element.className) {
  if (element.textContent !== String(text)) element.textContent = text;
  element.className = style;
}

// Shows a note of the kind "good", "warn" or "bad", or hides it if there is no text.
function say(target, kind, text) {
  target.hidden = !text;
  write(target, text, "note " + kind);
}

// Sends a request. The timeout is in milliseconds, and may be left out.
async function ask(method, path, timeout) {
  const response = await fetch(path, { method, cache: "no-store", signal: timeout && AbortSignal.timeout(timeout) });
  const text = await response.text();
  let message = text;
  try { message = JSON.parse(text).message || text; } catch (notJson) { /* shown as it came */ }
  return { status: response.status, text, message };
}
