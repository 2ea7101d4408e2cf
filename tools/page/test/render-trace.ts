import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { groupFiles } from '../src/opened-files.js';
import type { OpenedFile, SpecificationViewState, ValidatedTrace } from '../src/types.js';
import { SpecificationView } from '../src/views/specification.js';
import { TraceResult } from '../src/views/traces.js';
import { validateTraceFiles } from '../src/worker/validate-trace.js';
import { libraryOf } from '../src/workspace/library.js';
import { entryWorkspace } from '../src/workspace/workspace.js';
import { bundled } from './models.js';

export const ignore = (): void => {};

export const filesOf = (texts: { readonly [name: string]: string }): OpenedFile[] =>
  Object.entries(texts).map(([name, text]) => ({ name, text }));
export const ndjson = (...lines: readonly unknown[]): string =>
  lines.map((line) => `${JSON.stringify(line)}\n`).join('');
export const headingOf = (html: string): string | undefined => /<h1[^>]*>(.*?)<\/h1>/s.exec(html)?.[1];
/** The numbers of the rows that are drawn in red. */
export const redRows = (html: string): number[] =>
  [...html.matchAll(/<li class="failing".*?class="number">(\d+)/gs)].map(([, number]) => Number(number));

/** Validates files as the page does when they are opened, and renders the result. */
export async function open(texts: {
  readonly [name: string]: string;
}): Promise<{ html: string; result: ValidatedTrace }> {
  const files = filesOf(texts);
  const { traces, mapping } = groupFiles(files);
  const bytes = traces.map(({ name, text }) => ({ name, bytes: Buffer.from(text) }));
  const result = await validateTraceFiles(bytes, bundled.sourceForFiles(files), { mapping });
  return {
    result,
    html: render(h(TraceResult, { result, controls: {} })),
  };
}

/** Renders a behaviour as a report does before its specification has been compiled. */
export function showReport(specification: SpecificationViewState): string {
  const library = libraryOf({ specification }, bundled);
  const place = { view: 'specification', route: [], workspace: entryWorkspace(library, 0) };
  const navigation = { ...place, update: ignore, open: ignore, setRoute: ignore, linkTo: () => '#' };
  const idle = { isRunning: false };
  return render(h(SpecificationView, { library, navigation, search: idle, validation: idle }));
}
