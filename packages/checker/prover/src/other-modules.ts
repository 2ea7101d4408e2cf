// Accounts for the statements of the modules that the root module extends or instantiates.

import { basename } from 'node:path';
import { Checklist } from '@synod/checklist/internal';
import { builtin, contains } from '@synod/compiler/internal';
import { InputError } from '@synod/tla';
import type { Source } from './diagnose.js';
import type { Claim } from './proof/claim.js';
import { type Task, taskOf } from './select.js';
import { Session } from './session.js';
import { claimsOf, proveTheorem } from './theorem.js';

/** A library of lemmas has hundreds. */
const maxNamedTheorems = 5;

/** Lists the theorems of instantiated modules and of libraries. No proof relies on them. */
export function listImportedTheorems(checklist: Checklist, { theory }: Source, tasks: readonly Task[]): void {
  for (const [module, names] of theory.importedTheorems) {
    if (tasks.some((task) => task.extended === module)) continue;
    const which =
      names.length > maxNamedTheorems
        ? `${names.length} theorems`
        : `theorem${names.length > 1 ? 's' : ''} ${names.join(', ')}`;
    checklist.remark({ kind: 'theorem', name: `the ${which} of ${module}` }, 'other-module');
  }
}

/**
 * The ASSUMEs of the modules that a claim refines, under the claim's constant premises. The theorems of such a module carry
 * over only if they hold.
 *
 * @param decided the premises under which each instance was last returned. This function updates it.
 */
export function refinementAssumptions(
  { theory }: Source,
  claim: Claim,
  decided: Map<number, string>,
): readonly Task[] {
  if (claim.kind !== 'safety') return [];
  const { premises } = claim.system;
  const key = premises.map(({ span }) => span.text).join();
  return claim.refinedInstances.flatMap((instance) => {
    if (theory.isNested(instance) || decided.get(instance) === key || decided.get(instance) === '') return [];
    decided.set(instance, key);
    return theory.assumptionsOf(instance).map(({ lower, ...assumption }) =>
      taskOf({
        ...assumption,
        lower: () =>
          premises.reduceRight((rest, premise) => builtin('=>', [premise, rest], rest.span), lower()),
      }),
    );
  });
}

/**
 * Attempts the ASSUMEs of the other instances that the theorems use. No proof relies on them either, so only one that is
 * refuted, whatever the constants are, fails the run.
 *
 * @param decided the instances whose ASSUMEs already have results of their own
 */
export async function checkInstanceAssumptions(
  checklist: Checklist,
  { source, options, warnings }: Session,
  tasks: readonly Task[],
  decided: ReadonlyMap<number, string>,
): Promise<void> {
  // These proofs are neither recorded nor exported.
  const session = new Session(source, { ...options, rounds: 1, recorded: new Map(), onProved: () => {} });
  const context = { session, checklist: new Checklist(), inferenceConfig: undefined, crossCheck: undefined };
  for (const instance of new Set(tasks.flatMap(usedInstances))) {
    for (const task of decided.has(instance) ? [] : source.theory.assumptionsOf(instance).map(taskOf)) {
      const { outcome } = await proveTheorem(context, task, claimsOf(source.theory, task));
      if (outcome === 'proved') continue;
      const check = { kind: 'assumption', name: `${task.name} (${basename(task.span.file)})` } as const;
      const denial = { ...task, lower: () => builtin('~', [task.lower()], task.span) };
      // The ASSUME of an instance with parameters is quantified over all arguments, and not only those in use.
      const mayBeFalse = outcome === 'failed' && task.lower().op === 'call';
      const refutation = mayBeFalse
        ? await proveTheorem(context, denial, claimsOf(source.theory, denial))
        : undefined;
      if (refutation?.outcome === 'proved') {
        checklist.add(check);
        checklist.fail(check);
        warnings.add(`${check.name} is false. Correct the substitution of the INSTANCE`);
        continue;
      }
      const finding = outcome === 'failed' ? 'does not follow' : 'could not be proved';
      const reason = `it ${finding} from the assumptions of ${source.root}, and no proof relies on it`;
      checklist.remark(check, 'unevaluated-assumption', reason);
    }
  }
}

function usedInstances({ lower }: Task): readonly number[] {
  const instances: number[] = [];
  try {
    contains(lower(), (part) => {
      if (part.op === 'call') instances.push(...(part.enters ?? []));
      return false;
    });
  } catch (error) {
    // The theorem's own result reports it.
    if (!(error instanceof InputError)) throw error;
  }
  return instances;
}
