// An HTML report without the web UI.
import { counted } from '@synod/tla/internal';
import { escapeXml } from '../../terminal/junit-xml.js';

export function plainPage(title: string, body: string): string {
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${title}</title>
<body style="font-family: system-ui, sans-serif; margin: 2rem; line-height: 1.5; overflow-wrap: anywhere">
<h1>${title}</h1>
${body}
</html>
`;
}

/** The text of a counterexample with large states can take hundreds of megabytes. */
const maxTextLength = 2_000_000;
/** Enough for a verdict and its explanation, however many texts a report has. */
const minTextLength = 20_000;

/** @param sharers the number of texts in the report that may be long */
export function preformatted(text: string, attributes = '', sharers = 1): string {
  const kept = clipped(escapeXml(text), Math.max(minTextLength, maxTextLength / sharers));
  return `<pre${attributes} style="white-space: pre-wrap">${kept}</pre>`;
}

/** Keeps whole lines: the first, which name the failure, and more of the last, which show it. */
function clipped(text: string, maxLength: number): string {
  if (text.length <= maxLength) return text;
  const headEnd = text.lastIndexOf('\n', maxLength / 4) + 1;
  const tailStart = text.indexOf('\n', text.length - (maxLength - headEnd));
  const end = tailStart < 0 ? text.length : tailStart;
  const lines = counted(text.slice(headEnd, end).split('\n').length, 'line');
  return `${text.slice(0, headEnd)}[To stay small, this report leaves out ${lines} here.]${text.slice(end)}`;
}
