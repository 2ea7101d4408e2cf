import type { Formula } from '@synod/compiler';
import { type Config, InputError, modelValue, SynodError, type TlaValue } from '@synod/tla';
import type { Diagnosis, Source } from '../diagnose.js';
import { compileInstance, exploreModel } from '../explore.js';
import { describeUnsupported, type SafetyClaim, type Session } from '../session.js';
import { proveSafety } from '../tactics.js';
import { findCandidates, type Sample } from './candidates.js';
import { encodeHoudini, houdini } from './houdini.js';

/**
 * Searches for conjuncts that make a claim's invariant inductive, and proves the claim with them.
 *
 * @returns the result of the proof, or a message if inference failed
 */
export async function proveByInference(
  session: Session,
  name: string,
  claim: SafetyClaim,
  config: Config,
): Promise<(Diagnosis & { readonly inferred: readonly string[] }) | string> {
  const { theory } = session.source;
  const { system, safety } = claim;
  const { deadline } = session.options.solver;
  const sample = deadline.run(() => sampleStates(session.source, config));
  const texts = await findCandidates(theory, sample, deadline);
  const candidates: Formula[] = [];
  for (const text of texts) candidates.push(await theory.parse(text));
  const provedInvariants = session.invariantsOf(system).flatMap(({ formulas }) => formulas);
  let indices: readonly number[] | undefined;
  try {
    const problem = session.encode(system.premises, (background) =>
      encodeHoudini(background, system, provedInvariants, safety, candidates),
    );
    indices = await houdini(problem, session.options.solver);
  } catch (error) {
    return `Inference failed: ${describeUnsupported(error).reason}`;
  }
  const failure = `Inference found no inductive invariant among ${texts.length} candidate clauses.`;
  if (indices === undefined) return failure;
  const formulas = [...safety.always, ...indices.map((index) => candidates[index] as Formula)];
  const diagnosis = await session.proveInvariant(claim, { name: 'the inferred invariant', formulas });
  if (diagnosis.outcome !== 'proved') return failure;
  return {
    ...(await proveSafety(session, name, claim)),
    inferred: indices.map((index) => texts[index] as string),
  };
}

/** @throws InputError `cfg` if the cfg file's model cannot be explored */
function sampleStates(source: Source, config: Config): Sample {
  const states: (readonly TlaValue[])[] = [];
  try {
    exploreModel(compileInstance(source, config), ({ values, isNew }) => {
      if (isNew) states.push(values);
      return false;
    });
  } catch (error) {
    if (error instanceof InputError || !(error instanceof SynodError)) throw error;
    throw new InputError('cfg', `cannot explore the model for inference: ${error.message}`, {
      file: config.file,
    });
  }
  const constants = source.theory.constants.map(({ name, isDeclared }) => {
    const value = config.constants[name] ?? (isDeclared ? undefined : modelValue(name));
    if (value !== undefined) return value;
    throw new InputError(
      'cfg',
      `inference needs a value for the constant ${name}: write "${name} = …" in the cfg file`,
      { file: config.file },
    );
  });
  return { constants, states };
}
