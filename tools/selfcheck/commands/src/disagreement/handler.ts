import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseModule } from '@synod/compiler';
import { loadSpecification } from '@synod/compiler/node/internal';
import { lastState, type Path, pathTo } from '@synod/conformance/internal';
import { stateText } from '@synod/conformance/text/internal';
import type { Project } from '@synod/models/internal';
import { Paxos } from '@synod/paxos';
import { explore, instantiate, shortestPaths, type TransitionSystem } from '@synod/spec';
import { labelKey } from '@synod/spec/internal';
import { InputError, key, parseConfig, SynodError, stateReader } from '@synod/tla';
import { findTlc } from '@synod/tlc';
import { checkWithTlc, isViolation, withScratch } from '@synod/tlc/internal';

/**
 * Runs `selfcheck disagreement`, which checks Paxos with disjoint quorums and without the quorum assumption. The explorer
 * and TLC must both find two chosen values, with shortest counterexamples of the same length.
 */
export async function disagreementCommand(
  project: Project,
  options: { readonly tlc: boolean },
): Promise<number> {
  const system = paxosWithoutAssumption();
  const explorerPath = findPathWithExplorer(system);
  if (explorerPath === undefined) {
    console.log('Synod found no violation of agreement');
    return 1;
  }
  console.log(pathText('Synod', explorerPath));
  if (!options.tlc) return 0;
  const tlcPath = await findPathWithTlc(project, system, (line) => console.error(`synod: ${line}`));
  console.log(`\n${pathText('TLC', tlcPath)}\n`);
  const same = explorerPath.steps.length === tlcPath.steps.length;
  console.log(
    same ? 'the two counterexamples have the same length' : 'the two counterexamples differ in length',
  );
  return same ? 0 : 1;
}

function pathText(checkerName: string, path: Path): string {
  return [
    `${checkerName} found two chosen values after ${path.steps.length} steps:`,
    ...path.steps.map(({ label }, index) => `    ${index + 1}. ${label.key}`),
    '  final state:',
    ...stateText(lastState(path)),
  ].join('\n');
}

/** Two disjoint quorums. Of the assumptions in the proof of agreement, this violates only quorum intersection. */
const cfg = `CONSTANTS
    Value = {v1, v2}
    Acceptor = {a1, a2}
    Quorum = {{a1}, {a2}}
    Ballot = {0, 1}
    None = None
INIT Init
NEXT Next
INVARIANT Agreement
`;

const module = `---- MODULE Disagreement ----
EXTENDS Paxos
Agreement == V!C!Inv
====
`;

/** The name of the violated invariant in the TypeScript specification. */
const agreement = 'Inv';

/** Instantiates Paxos with two disjoint quorums, without checking its assumptions. */
function paxosWithoutAssumption(): TransitionSystem {
  const unchecked = { ...Paxos, constants: (assignment: unknown) => assignment as never };
  return instantiate(unchecked, parseConfig(cfg, 'Disagreement.cfg').constants);
}

/** Searches the TypeScript specification for a shortest behaviour that chooses two values. Returns undefined if there is none. */
function findPathWithExplorer(system: TransitionSystem): Path | undefined {
  const [voting] = system.refinements;
  const [consensus] = voting?.above.refinements ?? [];
  const inv = consensus?.above.operators.find(({ name }) => name === agreement);
  if (voting === undefined || consensus === undefined || inv === undefined) return undefined;
  const { graph, states } = explore(system);
  const paths = shortestPaths(graph);
  const violating = paths.order.find((state) => {
    return inv.value(consensus.map(voting.map(states[state])), []) !== true;
  });
  return violating === undefined ? undefined : pathTo(graph, paths, violating);
}

/**
 * Runs TLC on copies of the modules without their QuorumAssumption, to find a behaviour that chooses two values. Each
 * step is labelled by matching it to a transition of `system`.
 *
 * @throws InputError if TLC is unavailable or reports no violation
 */
async function findPathWithTlc(
  project: Project,
  system: TransitionSystem,
  log: (text: string) => void,
): Promise<Path> {
  const tlc = await findTlc({ log });
  return withScratch(async (dir, signal) => {
    // Copy Paxos and every module that it refines.
    const { texts } = await loadSpecification(join(project.specs, 'Paxos.tla'));
    for (const [name, text] of texts)
      await writeFile(join(dir, `${name}.tla`), await withoutAssumption(text, `${name}.tla`));
    await writeFile(join(dir, 'Disagreement.tla'), module);
    await writeFile(join(dir, 'Disagreement.cfg'), cfg);
    const { exitCode, trace, errors } = await checkWithTlc(tlc, 'Disagreement', { cwd: dir, signal });
    if (!isViolation(exitCode)) {
      const firstError = errors[0] ?? 'no error';
      throw new InputError(
        'no-violation',
        `TLC exited with code ${exitCode} without finding a violation of agreement: ${firstError}`,
      );
    }
    return labelTrace(system, trace);
  });
}

/** Blanks out a module's QuorumAssumption, if it has one, and preserves the line numbers. */
async function withoutAssumption(text: string, file: string): Promise<string> {
  const { units } = await parseModule(text, file);
  const assumption = units.find((unit) => unit.type === 'assume' && unit.name === 'QuorumAssumption');
  if (assumption === undefined) return text;
  const { line, endLine } = assumption.span;
  return text
    .split('\n')
    .map((sourceLine, index) => (index + 1 >= line && index + 1 <= endLine ? '' : sourceLine))
    .join('\n');
}

/** Converts a TLC error trace to a behaviour of the system. */
function labelTrace(system: TransitionSystem, trace: readonly string[]): Path {
  const read = stateReader(system.variables);
  const states = trace.map((text) => read(text.slice(text.indexOf('\n') + 1)).map(key));
  const same = (state: unknown, keys: readonly string[]): boolean =>
    system.decode(state).every((value, index) => key(value) === keys[index]);
  const named = (state: unknown) =>
    Object.fromEntries(system.decode(state).map((value, index) => [system.variables[index] ?? '', value]));
  const [first = [], ...rest] = states;
  const initial = [...system.init()].find((state) => same(state, first));
  if (initial === undefined) throw mismatchError('starts in an initial state');
  let current: unknown = initial;
  const steps = rest.map((keys) => {
    const step = Array.from(system.next(current)).find(({ state }) => same(state, keys));
    if (step === undefined) throw mismatchError('takes a transition');
    current = step.state;
    const { action, parameters } = step;
    const label = { action, parameters, key: labelKey(action, parameters) };
    return { label, state: named(step.state) };
  });
  return { initial: named(initial), steps };
}

function mismatchError(description: string): SynodError {
  return new SynodError(
    'strange-trace',
    `TLC's counterexample ${description} that the TypeScript specification does not have`,
  );
}
