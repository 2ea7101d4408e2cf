/**
 * Low-level API. Writes the web UI as a single HTML file.
 *
 * @packageDocumentation
 */

import { readFileSync } from 'node:fs';
import { escapeInvisible } from '@synod/conformance/text/internal';
import type { BundledFiles } from './bundled-files.js';
import { sharingTexts } from './shared-texts.js';
import { withinBudget } from './state-budget.js';
import type { PageContent } from './types.js';

export type { BallotMarks, PageContent, StateText, TraceStep, ValidatedTrace } from './types.js';
export { toValidatedTrace } from './worker/validate-trace.js';

/**
 * Returns the web UI as one self-contained HTML document.
 *
 * @param content what to show first; by default, the start screen
 */
export function pageText(content?: PageContent): string {
  const page = readFileSync(new URL('./page.html', import.meta.url), 'utf8');
  if (content === undefined) return page;
  const { judged: results, coverage, problems, ...rest } = withinBudget(content);
  // Escape invisible characters in data that comes from traces. File contents stay unchanged.
  const escaped = escapeInvisible({ judged: results, coverage, problems });
  // Escape `<`, so that the data cannot close the script element.
  const data = JSON.stringify(sharingTexts({ ...rest, ...escaped } as PageContent)).replaceAll(
    '<',
    '\\u003c',
  );
  return page.replace(
    '<body>',
    () => `<body>\n<script type="application/json" id="content">${data}</script>`,
  );
}

/** Returns the names of the models that are bundled with the page. */
export function pageModels(): readonly string[] {
  const [, files = ''] = /id="files">(.*?)<\/script>/s.exec(pageText()) ?? [];
  const { specs } = JSON.parse(files) as BundledFiles;
  return Object.keys(specs).flatMap((name) => (name.endsWith('.cfg') ? [name.slice(0, -4)] : []));
}
