import { type EngineOperator, searching } from '@synod/compiler';
import type { Specification, TransitionSystem, Vocabulary } from '@synod/spec';
import { describe, InputError, SynodError, TlaSet, type TlaValue } from '@synod/tla';
import { pathOf } from '../../engine/open-engine.js';
import type { FileReference } from '../../model/model-config.js';
import { openModel } from '../../model/open-model.js';
import { tooMany } from '../../model/spec-model.js';
import { didYouMean } from '../../nearest.js';
import { explainDivergences } from '../explain-divergence.js';
import { compareFound } from '../sides/compare-values.js';
import { type FoundInText, lookAtCode, signatures } from '../sides/look-at-code.js';
import { lookAtText } from '../sides/look-at-text.js';
import { type CommonOperators, commonOperators, notTranscribed } from './common-operators.js';
import { bounded, type OpenedSides, openSides } from './open-sides.js';
import { compareWithTlc } from './tlc-graph.js';
import {
  couldNotTell,
  type Found,
  reportOf,
  type TranscriptionOptions,
  type TranscriptionReport,
} from './transcription-report.js';

/**
 * Whether a specification in TypeScript says what its TLA+ module says. The module's text is compiled with its cfg file,
 * and no TLC is needed. Compared are the initial states, all states, all steps with their actions and parameters, derived
 * operators in every state for all arguments, invariants and refinement mappings.
 *
 * @param module the path of the module, or its URL
 * @returns never a pass for what was not compared: that is `could not tell`, unless `except` names it
 */
export async function checkTranscription(
  specification: Specification<unknown, unknown, Vocabulary>,
  module: FileReference,
  options: TranscriptionOptions = {},
): Promise<TranscriptionReport> {
  const file = pathOf(module);
  const { name } = specification;
  try {
    const cfg = options.cfg === undefined ? file.replace(/\.tla$/, '.cfg') : pathOf(options.cfg);
    return reportOf(name, file, await compare(specification, { ...options, file, cfg }));
  } catch (error) {
    if (!(error instanceof SynodError)) throw error;
    return couldNotTell(name, file, error instanceof InputError ? describe(error) : error.message);
  }
}

async function compare(
  specification: Specification<unknown, unknown, Vocabulary>,
  options: TranscriptionOptions & { readonly file: string; readonly cfg: string },
): Promise<Found> {
  const { graph, tlc, except = [], source, onProgress, file, cfg } = options;
  onProgress?.('compiling the text');
  // The values that TLC has printed are not those of refinement mappings.
  const sides = await openSides(specification, options, { isMapped: tlc === undefined, source });
  const { variables } = sides.system;
  if (tlc !== undefined && tlc.graph.variables.join() !== variables.join()) {
    const message = `the export has the variables ${tlc.graph.variables.join(', ')}, and the module ${variables.join(', ')}: export it again`;
    throw new InputError('other-variables', message, { file });
  }
  // Of what TLC has evaluated, nothing may be missing.
  const common = tlc ? undefined : commonOperators(sides.system, sides.text.lowered, new Set(except));
  const system = withInvariants(bounded(common?.system ?? sides.system, sides), sides);
  const look = (): FoundInText => lookAtModule(sides, common, system, options);
  const inText = await (options.keep?.(system, look) ?? look());
  const expected = tlc ?? inText;
  const { size } = expected.graph;
  const inCode = inTypeScript(() =>
    lookAtCode(system, { expected: size, startsAnywhere: sides.startsAnywhere, onProgress }),
  );
  onProgress?.('comparing');
  const { divergences, conforms: _, ...compared } = compareFound(system, expected, inCode, tlc && inText);
  const broken = tlc === undefined ? inText.broken : [];
  return {
    compared,
    differences: await explainDivergences([...divergences, ...broken], sides.context),
    notCompared: common === undefined ? [] : leftOut(sides, common, except),
    // It warns of a graph that may not be whole: then what is missing is a difference here.
    tlc:
      graph === undefined
        ? undefined
        : compareWithTlc((await openModel({ graph, spec: file, cfg })).graph(), inText),
  };
}

function lookAtModule(
  { engine, constants }: OpenedSides,
  common: CommonOperators<unknown> | undefined,
  system: TransitionSystem,
  { file, tlc, limit = 1_000_000, onProgress }: TranscriptionOptions & { readonly file: string },
): FoundInText {
  const asked = { expected: tlc?.graph.size ?? 0, operators: signatures(system), onProgress };
  if (common === undefined) {
    const domain = (name: string): readonly TlaValue[] => {
      const constant = constants[name];
      return constant instanceof TlaSet ? constant.elements : [];
    };
    return lookAtText(engine, { ...asked, domain });
  }
  const found = searching(engine, (faster) => {
    const find = (name: string): EngineOperator | undefined =>
      common.find(name, (known) => faster.operator(known));
    return lookAtText(faster, { ...asked, asked: common.asked, domain: () => [], find, limit });
  });
  if (found.expanded < found.graph.size) throw tooMany(file, limit);
  return found;
}

/** Says whose mistake it is where a rule of TLA+ is broken. */
function inTypeScript<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof SynodError)) throw error;
    const message = `the TypeScript cannot be evaluated: ${error.message}`;
    throw new InputError('transcription', message, {}, { cause: error });
  }
}

/**
 * The invariants that can be compared must hold: those of the cfg file, and where the model starts as its module does, those of the
 * TypeScript too.
 */
function withInvariants<S>(
  system: TransitionSystem<S>,
  { startsAnywhere, text }: OpenedSides,
): TransitionSystem<S> {
  const known = new Set(
    system.operators.flatMap(({ name, formals }) => (formals.length === 0 ? [name] : [])),
  );
  // A cfg file cannot name a theorem: the model's module gives it the name with this ending.
  const named = text.config.invariants.map((name) => (known.has(name) ? name : name.replace(/Holds$/, '')));
  const all = new Set([...named, ...(startsAnywhere ? [] : system.invariants)]);
  return { ...system, invariants: [...all].filter((name) => known.has(name)) };
}

/**
 * The parts that only one side has and that were not compared, a sentence each.
 *
 * @throws InputError if a name in `except` does not exist: it would hide nothing, and only seem to
 */
function leftOut(
  { text, system }: OpenedSides,
  { missing }: Pick<CommonOperators<unknown>, 'missing'>,
  except: readonly string[],
): readonly string[] {
  const own = new Set(system.operators.map(({ name }) => name));
  const actions = new Set(text.lowered.actions.map(({ name }) => name));
  const found = new Map([
    ...missing.map(
      (name) => [name, `the operator ${name}: the TypeScript has it, and the module has not`] as const,
    ),
    ...notTranscribed(text, system),
    ...system.invariants
      .filter((name) => !own.has(name))
      .map((name) => [name, `the invariant ${name}: it is none of the operators of the TypeScript`] as const),
    ...system.actions
      .filter(({ name }) => !actions.has(name))
      .map(
        ({ name }) => [name, `the action ${name}: the TypeScript has it, and the module has not`] as const,
      ),
    ...text.lowered.unchecked.map(
      ({ name }) =>
        [name, `the property ${name}: it speaks of whole behaviours, and steps are compared`] as const,
    ),
  ]);
  const known = [...found.keys(), ...signatures(system).map(({ name }) => name)];
  const unknown = except.find((name) => !known.includes(name));
  if (unknown !== undefined) {
    const message = `except names ${unknown}, and there is nothing of that name to leave out${didYouMean(unknown, known)}.`;
    throw new InputError('except', message);
  }
  return [...found].filter(([name]) => !except.includes(name)).map(([, sentence]) => sentence);
}
