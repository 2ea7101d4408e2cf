// Compares a user's TypeScript file with its module, for `synod conform FILE` and `synod transcribe`.
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { RemarkOptions } from '@synod/checklist/internal';
import { InputError } from '@synod/tla';
import { concludeTranscription, type Divergence } from '@synod/tlc-comparison/internal';
import { terminalProgress } from '../../terminal/progress.js';
import { shellQuote } from '../../terminal/shell-quote.js';
import { displayPath } from '../open/compare-transcriptions.js';
import { cfgOf, type SpecificationOptions } from '../open/specification.js';
import { loadCode, placeInCode } from './load.js';

export type CompareOptions = RemarkOptions &
  Pick<SpecificationOptions, 'spec' | 'cfg' | 'config' | 'library' | 'graph'>;

export type Comparison = Awaited<ReturnType<typeof concludeTranscription>> & {
  readonly module: string;
  /** The report, and what to make of it. */
  readonly text: string;
  /** Whether the code has the module's states and steps, and these violate something that the cfg file checks. */
  readonly blamesModel: boolean;
};

/** @throws InputError if the code cannot be loaded, throws, or names no module */
export async function compareFile(file: string, options: CompareOptions): Promise<Comparison> {
  const progress = terminalProgress();
  const onExit = (): void => {
    console.error(`synod: ${file}: the code ended the process before there was a verdict`);
    process.exitCode = 2;
  };
  process.once('exit', onExit);
  try {
    return await compare(file, options, progress);
  } finally {
    process.off('exit', onExit);
    progress.done();
  }
}

async function compare(
  file: string,
  options: CompareOptions,
  onProgress: (phase: string) => void,
): Promise<Comparison> {
  const { code, url } = await loadCode(file);
  const { spec, library: libraries, graph, allow, deny } = options;
  // The cfg file of `source` does not fit another module.
  const source = spec === undefined ? code.source : undefined;
  const besideCode = (path: string | undefined): string | undefined =>
    path && displayPath(resolve(fileURLToPath(url), '..', path));
  const module = spec ?? besideCode(source?.module);
  if (module === undefined) {
    const message = `${code.name} has no "source": give its module as --spec FILE.tla`;
    throw new InputError('transcription', message, { file });
  }
  const cfg = cfgOf(options) ?? besideCode(source?.cfg);
  const request = { cfg, libraries, graph, allow, deny, source: url, onProgress };
  const outcome = await concludeTranscription(code, module, request).catch((cause: unknown) => {
    const place = placeInCode(cause, url);
    if (place === undefined && cause instanceof Error) throw cause;
    throw new InputError('transcription', `the code throws ${String(cause)}`, place ?? { file }, { cause });
  });
  const divergences = outcome.report.differences.map(({ divergence }) => divergence);
  const blamesModel = divergences.some(isInModule) && !divergences.some(isMismatch);
  const blame = `The violation is the model's: the code has the same states and steps as ${module}.`;
  const [unreduced = ''] = / without (?:SYMMETRY|VIEW) [^,]+/.exec(outcome.report.text) ?? [];
  const tooLarge = `The model is too large to compare, with over a million states${unreduced}, so ${file} is not checked in it. Check it with smaller constants: synod conform ${shellQuote(file)} --cfg SMALLER.cfg`;
  const report =
    outcome.error?.code === 'limit'
      ? outcome.report.text.replace(/^cannot determine whether .*/m, () => tooLarge)
      : outcome.report.text;
  return { ...outcome, module, blamesModel, text: blamesModel ? `${report}\n\n${blame}` : report };
}

const isMismatch = ({ type }: Divergence): boolean => ['initial', 'step', 'operator'].includes(type);

function isInModule(divergence: Divergence): boolean {
  if (divergence.type === 'invariant') return divergence.side === 'compiled';
  return divergence.type === 'property' || (divergence.type === 'refinement' && 'definition' in divergence);
}
