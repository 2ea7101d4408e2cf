import { parseModule } from '@synod/compiler';
import { readExecution } from '@synod/conformance/browser';
import { InputError, parseConfig } from '@synod/tla';
import { encodeText } from '@synod/tla/internal';
import type { FileGroups } from '../opened-files.js';
import type { OpenedFile } from '../types.js';
import { readTraceFiles } from './validate-trace.js';

/** Enough to recognize a format. */
const headLength = 100_000;

/**
 * @param openMapping that of the open log, which applies to a new one too
 * @throws InputError if a module or a cfg file cannot be parsed, or another file is no trace
 */
export async function checkFiles(files: FileGroups, openMapping: OpenedFile | undefined): Promise<void> {
  const { modules, cfgs, mapping, traces } = files;
  for (const { name, text } of modules) await parseModule(text, name);
  for (const { name, text } of cfgs) parseConfig(text, name);
  // A process that logged nothing leaves a blank file.
  const written = traces.filter(({ text }) => /\S/.test(text));
  for (const trace of mapping === undefined ? (written.length > 0 ? written : traces) : [])
    await checkTrace(trace, openMapping);
}

async function checkTrace({ name, text }: OpenedFile, mapping: OpenedFile | undefined): Promise<void> {
  try {
    await readExecution({ file: name, chunks: [text.slice(0, headLength)] });
  } catch (error) {
    // The Traces view explains what is wrong within a trace.
    if (!(error instanceof InputError) || !['unknown-format', 'empty'].includes(error.code)) return;
    const log = mapping && (await readTraceFiles([{ name, bytes: encodeText(text) }], mapping));
    if (log === undefined || log.events.length === 0)
      throw new InputError(error.code, `${error.message} If it is a log, open its mapping next.`, {
        file: name,
      });
  }
}
