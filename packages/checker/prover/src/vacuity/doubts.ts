// Lists the actions and premises that the solver shows to be impossible. A proof says nothing about them.

import { basename } from 'node:path';
import type { Check, Checklist, Remark } from '@synod/checklist/internal';
import type { Formula } from '@synod/compiler';
import { contains } from '@synod/compiler/internal';
import type { System } from '../proof/claim.js';
import { isBuiltin } from '../proof/conjuncts.js';
import { oneLine } from '../select.js';
import { describeUnsupported, type SafetyClaim, type Session } from '../session.js';
import { scriptOf } from '../smt/script.js';
import type { SolverResult } from '../smt/solver.js';
import { anyOf, type Term } from '../smt/term.js';
import type { Condition } from './conditions.js';
import type { Probe } from './probes.js';
import { type Questions, questionsOf } from './questions.js';

/** A typo is refuted at once, and most conditions cannot be refuted at all. */
const rlimitMillions = 0.02;

interface Inquiry extends Questions {
  readonly system: System;
  readonly assumptions: readonly Term[];
  /** False if the term is possible, or if the solver cannot tell. */
  readonly refutes: (hypotheses: readonly Term[], term: Term) => Promise<boolean>;
  readonly list: (check: Check, waiver: Remark, reason: string) => void;
}

const subjects = {
  action: { kind: 'action', prefix: '', vacuous: 'impossible-action', suspicious: 'never-enabled' },
  premise: {
    kind: 'comparison',
    prefix: 'the condition ',
    vacuous: 'unreached-premise',
    suspicious: 'constant-condition',
  },
} as const;

const causes = {
  form: 'whatever the constants and variables are',
  types: 'given the types of the variables',
  invariant: 'given the proved invariants',
} as const;

/** Runs after all proofs, so that it knows every invariant, and takes no time from them. */
export async function listDoubts(checklist: Checklist, session: Session): Promise<void> {
  const list: Inquiry['list'] = (check, remark, reason) => checklist.remark(check, remark, reason);
  let claims = session.provedClaims.filter(({ safety }) => safety.always.length + safety.steps.length > 0);
  while (claims[0] !== undefined) {
    const { system } = claims[0];
    const own = claims.filter((claim) => isSame(claim.system, system));
    claims = claims.filter((claim) => !own.includes(claim));
    try {
      await examine(createInquiry(session, system, own, list));
    } catch (error) {
      const { signal } = session.options.solver.deadline;
      const name = `the vacuity of the proofs about ${quote(system.next)}`;
      if (signal.aborted && error === signal.reason)
        list({ kind: 'search', name }, 'vacuity-unknown', 'the run was stopped first; allow it more time');
      else session.warnings.add(`could not test ${name}: ${describeUnsupported(error).reason}`);
    }
  }
}

const isSame = (a: System, b: System): boolean =>
  a.conjuncts.size === b.conjuncts.size && [...a.conjuncts].every((part) => b.conjuncts.has(part));

function createInquiry(
  session: Session,
  system: System,
  claims: readonly SafetyClaim[],
  list: Inquiry['list'],
): Inquiry {
  const questions = session.encode(system.premises, (background) =>
    questionsOf(background, system, session.invariantsOf(system), claims),
  );
  const { assumptions, evaluator } = questions.background;
  const answers = new Map<string, SolverResult>();
  const refutes: Inquiry['refutes'] = async (hypotheses, term) => {
    if (typeof term === 'boolean') return !term;
    const facts = [...hypotheses, term];
    const text = scriptOf([...evaluator.encoding.axiomsFor(facts), ...facts]).text();
    const answer =
      answers.get(text) ?? (await session.options.solver.check({ text, rlimitMillions, onlyRefutes: true }));
    answers.set(text, answer);
    return answer.status === 'unsat';
  };
  return { ...questions, system, assumptions: assumptions.map(({ term }) => term), refutes, list };
}

async function examine(inquiry: Inquiry): Promise<void> {
  if (await inquiry.refutes(inquiry.assumptions, inquiry.firstStep)) {
    const reason =
      'no step changes an initial state; check Init, the guards, and whether the ASSUMEs force a set to be empty';
    inquiry.list({ kind: 'action', name: quote(inquiry.system.next) }, 'no-steps', reason);
  }
  await listImpossible(inquiry, 'action', inquiry.actions);
  for (const probes of inquiry.premises) await listImpossible(inquiry, 'premise', probes);
}

async function listImpossible(
  inquiry: Inquiry,
  subject: keyof typeof subjects,
  probes: readonly Probe[],
): Promise<void> {
  const { kind, prefix, vacuous, suspicious } = subjects[subject];
  const listed = new Map<Formula, Remark>();
  // One possible use is enough for all calls of a definition, and for all values of a bound name.
  for (const formula of new Set(probes.map(({ condition }) => condition.formula))) {
    const uses = probes.filter(({ condition }) => condition.formula === formula);
    const isInside = (waiver: Remark): boolean =>
      uses.every(({ ancestors }) => ancestors.some((outer) => listed.get(outer) === waiver));
    const opaque = inquiry.opaqueActions.filter(({ condition }) => condition.formula === formula);
    const cause = isInside(vacuous)
      ? undefined
      : await causeOf(inquiry, uses, subject === 'action' ? opaque : []);
    if (cause === undefined) continue;
    const { bounds, condition, ancestors } = (cause === 'form' ? opaque : uses)[0] as Probe;
    const culprit = await culpritIn(
      inquiry,
      [...(cause === 'form' ? [] : inquiry[cause]), bounds],
      condition,
      cause !== 'form',
    );
    // That a number stays within its range is a result, so `x > Max` is no typo.
    const isBound = ['<', '>', '<=', '>='].some((name) => isBuiltin(culprit.formula, name));
    const mayBeClaim = subject === 'premise' && !hasUnknownString(culprit, ancestors, inquiry.system);
    const isResult = isBound || (mayBeClaim && excludesValue(culprit));
    const waiver =
      cause !== 'invariant' && !isResult && uses.some(({ isEssential }) => isEssential)
        ? vacuous
        : suspicious;
    if (isInside(waiver) || (mayBeClaim && waiver === suspicious)) continue;
    listed.set(formula, waiver);
    const state = culprit.kind === 'bound' ? 'empty' : String(!culprit.value);
    const fact = `${culprit.formula === formula ? 'it' : quote(culprit.formula)} is always ${state}`;
    inquiry.list({ kind, name: prefix + quote(formula) }, waiver, `${fact}, ${causes[cause]}`);
  }
}

/** Whether a condition is the `x # v` of a property. That it follows from the types is a result. */
const excludesValue = ({ formula, value }: Condition): boolean =>
  !value && (isBuiltin(formula, '#') || isBuiltin(formula, '\\notin'));

function hasUnknownString(
  { formula }: Condition,
  ancestors: readonly Formula[],
  { init, next }: System,
): boolean {
  const isUnknownString = (part: Formula): boolean =>
    part.op === 'constant' &&
    typeof part.value === 'string' &&
    ![...init, next].some((source) =>
      contains(source, (other) => other.op === 'constant' && other.value === part.value),
    );
  const passed = ancestors.flatMap((outer) => (outer.op === 'call' ? outer.arguments : []));
  return [formula, ...passed].some((part) => contains(part, isUnknownString));
}

/** What makes all these uses impossible. Undefined if nothing is known to, or if the constants switch them off. */
async function causeOf(
  { refutes, types, invariant, assumptions }: Inquiry,
  uses: readonly Probe[],
  opaque: readonly Probe[],
): Promise<keyof typeof causes | undefined> {
  const term = anyOf(uses.map((use) => use.term));
  if (!(await refutes(uses.some((use) => use.mayBeExcluded) ? types : invariant, term))) return undefined;
  if (await refutes(assumptions, anyOf(uses.map((use) => use.constantTerm)))) {
    // A switch is an ASSUME, a definition or a literal. A guard that contradicts itself needs none of them.
    const guard = anyOf(opaque.map((use) => use.constantTerm));
    return guard !== false && (await refutes([], guard)) ? 'form' : undefined;
  }
  return (await refutes(types, term)) ? 'types' : 'invariant';
}

/** The innermost part that is impossible on its own. */
async function culpritIn(
  inquiry: Inquiry,
  hypotheses: readonly Term[],
  condition: Condition,
  mustReadState: boolean,
): Promise<Condition> {
  const { kind, parts } = condition;
  if (kind !== 'all' && kind !== 'some') return condition;
  const known = parts[0]?.kind === 'bound' ? [...hypotheses, parts[0].term] : hypotheses;
  for (const part of parts)
    if ((part.readsState || !mustReadState) && (await inquiry.refutes(known, part.term)))
      return culpritIn(inquiry, known, part, mustReadState);
  return condition;
}

function quote({ span: { text, file, line } }: Formula): string {
  return `\`${oneLine(text).replace(/^(.{60}).{2,}/, '$1…')}\` (${basename(file)}, line ${line})`;
}
