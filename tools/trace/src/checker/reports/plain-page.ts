// An HTML report without the web UI.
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

export function preformatted(text: string, attributes = ''): string {
  return `<pre${attributes} style="white-space: pre-wrap">${escapeXml(text)}</pre>`;
}
