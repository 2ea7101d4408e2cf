import { basename } from 'node:path';
import {
  type Generated,
  type GenerateOptions,
  generateBehaviours,
  type Model,
  traceTexts,
} from '@synod/conformance';
import type { Project } from '@synod/models/internal';
import { InputError } from '@synod/tla';
import { colours, type Progress, terminalProgress } from '../../terminal/display.js';
import { writeToStandardOutput } from '../../terminal/write-output.js';
import { openNamed, refuse, refuseCombinations as refuseOptions } from '../open/specification.js';
import type { GenerateCommandOptions } from './options.js';
import { type NewFile, refuseUsedFolder, writeNewFolder } from './output-folder.js';
import { figuresJson, figuresOf, generatedText } from './report.js';

/**
 * `synod generate`: behaviours that together cover a graph, written as traces.
 *
 * @returns the exit code
 * @throws InputError if there is no graph to make them of, or the folder for them cannot be written
 */
export async function generateCommand(
  openProject: () => Promise<Project>,
  options: GenerateCommandOptions,
): Promise<number> {
  refuseCombinations(options);
  const { out, cover, maxLength } = options;
  if (out !== undefined) await refuseUsedFolder(out);
  const progress = terminalProgress();
  try {
    progress('reading the graph');
    const source = withModule(await openNamed(openProject, options));
    for (const warning of source.warnings) console.error(`synod: warning: ${source.name}: ${warning}`);
    progress('finding behaviours');
    const generated = generatedFrom(source, { cover, maxLength });
    const figures = figuresOf(source, generated, options);
    if (out !== undefined) {
      const { spec, space } = source;
      const textOf = traceTexts(space, { spec, model: options.model, observe: options.observe });
      const written = generated.behaviours.map((behaviour, i) => (): string => {
        const meta = { cover, ...(maxLength === undefined ? {} : { maxLength }) };
        const place = { behaviour: i + 1, of: generated.behaviours.length };
        return textOf(behaviour, { generated: { ...meta, ...place } });
      });
      await writeNewFolder(out, filesOf(written, progress));
    }
    progress.done();
    const text =
      options.json === true
        ? figuresJson(figures)
        : generatedText(figures, generated.behaviours, colours(options.color));
    await writeToStandardOutput([`${text}\n`]);
    return 0;
  } finally {
    progress.done();
  }
}

/** A dump does not say of which module it is, and a trace must. */
function withModule(model: Model): Model {
  if (model.spec !== '') return model;
  return { ...model, spec: basename(model.name).replace(/\..*$/, '') || 'Unknown' };
}

/** Errors about a graph name its file. */
function generatedFrom(model: Model, options: GenerateOptions): Generated {
  const graph = model.graph();
  try {
    return generateBehaviours(graph, options);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new InputError(error.code, error.message, { file: model.name }, { cause: error });
  }
}

/** The traces, one after the other, by numbers as names. */
function* filesOf(texts: readonly (() => string)[], progress: Progress): Iterable<NewFile> {
  const digits = Math.max(4, String(texts.length).length);
  for (const [i, text] of texts.entries()) {
    progress(`writing trace ${i + 1} of ${texts.length}`);
    yield { name: `${String(i + 1).padStart(digits, '0')}.ndjson`, text: text() };
  }
}

function refuseCombinations(options: GenerateCommandOptions): void {
  const { out, observe } = options;
  refuseOptions(options);
  if (observe !== undefined && out === undefined)
    refuse('--observe says what traces have: name the folder for them with --out');
}
