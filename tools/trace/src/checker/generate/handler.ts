import { basename } from 'node:path';
import {
  type GeneratedSuite,
  type GenerateOptions,
  generateBehaviours,
  type Model,
  traceTexts,
} from '@synod/conformance';
import { Safety } from '@synod/conformance/internal';
import type { Project } from '@synod/models/internal';
import { InputError } from '@synod/tla';
import { rejectOptions } from '@synod/tla/internal';
import { colours } from '../../terminal/display.js';
import { type Progress, terminalProgress } from '../../terminal/progress.js';
import { writeToStandardOutput } from '../../terminal/write-output.js';
import { assertSpecificationOptions, openFromOptions } from '../open/specification.js';
import type { GenerateCommandOptions } from './options.js';
import { assertEmptyOrMissing, type NewFile, writeNewDirectory } from './output-directory.js';
import { generatedText, statisticsJson, toStatistics } from './report.js';

/**
 * `synod generate`: generates behaviours that together cover a state graph, and writes them as traces.
 *
 * @returns the exit code: 1 if a behaviour violates an invariant or a safety property
 * @throws InputError if there is no state graph, or the output directory cannot be written
 */
export async function generateCommand(
  openProject: () => Promise<Project>,
  options: GenerateCommandOptions,
): Promise<number> {
  assertValidOptions(options);
  const { out, cover, maxLength } = options;
  if (out !== undefined) await assertEmptyOrMissing(out);
  const progress = terminalProgress();
  try {
    progress('loading the state graph');
    const source = withModuleName(await openFromOptions(openProject, options));
    for (const warning of source.warnings) console.error(`synod: warning: ${source.name}: ${warning}`);
    progress('generating behaviours');
    const generated = generateForModel(source, { cover, maxLength });
    const safety = new Safety(source.space);
    const violation = firstViolation(safety, generated);
    if (violation !== undefined) {
      progress.done();
      console.error(
        `synod: ${source.name}: ${violation}. A test would require that bug, so none was generated`,
      );
      return 1;
    }
    const statistics = toStatistics(source, safety, generated, options);
    if (out !== undefined) {
      const { spec, space } = source;
      const formatTrace = traceTexts(space, { spec, model: options.model, observe: options.observe });
      const renderers = generated.behaviours.map((behaviour, i) => (): string => {
        const meta = { cover, ...(maxLength === undefined ? {} : { maxLength }) };
        const position = { behaviour: i + 1, of: generated.behaviours.length };
        return formatTrace(behaviour, { generated: { ...meta, ...position } });
      });
      await writeNewDirectory(out, numberedFiles(renderers, progress));
    }
    progress.done();
    const text =
      options.json === true
        ? statisticsJson(statistics)
        : generatedText(statistics, generated.behaviours, colours(options.color));
    await writeToStandardOutput([`${text}\n`]);
    return 0;
  } finally {
    progress.done();
  }
}

function firstViolation(safety: Safety, { behaviours }: GeneratedSuite): string | undefined {
  for (const { start, steps } of behaviours) {
    let visit = safety.start([start]);
    const labels: string[] = [];
    for (const { label, to } of steps) {
      if (visit.violation !== undefined) break;
      visit = safety.after(visit, label, [to]);
      labels.push(label.key);
    }
    if (visit.violation !== undefined)
      return `${visit.violation} ${labels.length === 0 ? 'in the initial state' : `after ${labels.join(', ')}`}`;
  }
  return undefined;
}

/** A trace header needs a module name. A TLC state graph dump has none, so the dump's file name is used instead. */
function withModuleName(model: Model): Model {
  if (model.spec !== '') return model;
  return { ...model, spec: basename(model.name).replace(/\..*$/, '') || 'Unknown' };
}

/** Generates the behaviours, and adds the graph's file name to input errors. */
function generateForModel(model: Model, options: GenerateOptions): GeneratedSuite {
  const graph = model.graph();
  try {
    return generateBehaviours(graph, options);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new InputError(error.code, error.message, { file: model.name }, { cause: error });
  }
}

/** Yields the traces lazily as numbered files. */
function* numberedFiles(renderers: readonly (() => string)[], progress: Progress): Iterable<NewFile> {
  const digits = Math.max(4, String(renderers.length).length);
  for (const [i, text] of renderers.entries()) {
    progress(`writing trace ${i + 1} of ${renderers.length}`);
    yield { name: `${String(i + 1).padStart(digits, '0')}.ndjson`, text: text() };
  }
}

function assertValidOptions(options: GenerateCommandOptions): void {
  const { out, observe } = options;
  assertSpecificationOptions(options);
  if (observe !== undefined && out === undefined)
    rejectOptions('--observe requires --out: it selects the variables in the written traces');
}
