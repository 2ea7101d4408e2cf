import { streamTrace, type TraceReport } from '@synod/conformance/internal';
import { openProject } from '@synod/models/internal';
import { validateObserved } from '../../src/observed/validate.js';

/** Validates the files of one run, given as texts. */
export function validateTexts(spec: string, texts: readonly string[]): Promise<TraceReport> {
  const sources = texts.map((text, at) => {
    const file = `${at}.ndjson`;
    return { file, open: () => streamTrace({ chunks: [text], file, part: true }) };
  });
  const context = { openProject: () => openProject(undefined), expired: () => false, progress: () => {} };
  return validateObserved(spec, sources, { together: true }, context);
}
