// A sample consumer that imports the packages that do not need Node. It is compiled without Node's types.
import { compileModel, evaluator, exploreEngine, loadModules } from '@synod/compiler';
import { modulesModel, readExecution, reportTrace } from '@synod/conformance/browser';
import { Consensus } from '@synod/consensus';
import { checkLiveness, consensusClaim } from '@synod/liveness';
import { Paxos } from '@synod/paxos';
import { acceptor, clusterOf } from '@synod/roles';
import { allFaults, simulate } from '@synod/simulator';
import { depth, explore, instantiate, shortestPaths } from '@synod/spec';
import { InputError, interval, key, modelValue, parseConfig, parseValue, set } from '@synod/tla';
import { chosen, type State, Voting } from '@synod/voting';

const v1 = modelValue('v1');
const a1 = modelValue('a1');

/** The constants of MCPaxosOne. */
const paxosConstants = {
  Value: set([v1]),
  Acceptor: set([a1]),
  Quorum: set([set([a1])]),
  Ballot: interval(0, 1),
  None: modelValue('None'),
};

export function tla(): string {
  return key(parseValue('[bal |-> 0, acc |-> {2, 1, 2}]'));
}

/** The error code for invalid constants. */
export function invalidConstantsCode(): string {
  try {
    instantiate(Paxos, { ...paxosConstants, None: v1 });
  } catch (error) {
    if (error instanceof InputError) return error.code;
    throw error;
  }
  return 'no error';
}

export function paxos(): string {
  const { graph } = explore(instantiate(Paxos, paxosConstants));
  return `${graph.size} states, ${graph.targets.length} transitions, depth ${depth(shortestPaths(graph))}`;
}

/** The value that is chosen in some state of Voting. */
export function voting(): string {
  const { Value, Acceptor, Quorum, Ballot } = paxosConstants;
  const constants = Voting.constants({ Value, Acceptor, Quorum, Ballot });
  const { states } = explore(instantiate(Voting, { Value, Acceptor, Quorum, Ballot }));
  const last: State | undefined = states.at(-1);
  return last === undefined ? 'no state' : key(chosen(constants, last));
}

export function liveness(): string {
  const results = checkLiveness(consensusClaim(explore(instantiate(Consensus, { Value: set([v1]) }))));
  return results.map(({ verdict }) => (verdict.holds ? 'holds' : 'refuted')).join(', ');
}

const flipText =
  "---- MODULE Flip ----\nEXTENDS Integers\nVARIABLE x\nStart == x = 0\nFlip == x' = 1 - x\n====\n";
const flipConfig = parseConfig('INIT Start NEXT Flip');
const loadFlip = () => loadModules('Flip', async (name) => (name === 'Flip' ? flipText : undefined));

/** Compiles `x' = 1 - x` from text, explains a step and explores all states. */
export async function compiler(): Promise<string> {
  const modules = await loadFlip();
  const explained = evaluator(modules, 'Flip', {}).explainStep('Flip', [], { x: 0 }, { x: 0 });
  const { engine } = compileModel({ modules, root: 'Flip', config: flipConfig });
  const { distinct, generated } = await exploreEngine(engine);
  const conjuncts = explained.holds ? [] : explained.conjuncts.map((conjunct) => conjunct.text);
  return `${conjuncts.join(', ')}; ${generated} states generated, ${distinct} distinct`;
}

/** Validates a correct trace of `Flip` and an incorrect one. */
export async function conformance(): Promise<string> {
  const model = modulesModel(await loadFlip(), 'Flip', flipConfig);
  const verdictOf = async (x: number): Promise<string> => {
    const text = `{"trace":1,"spec":"Flip"}\n{"action":"Flip","state":{"x":${x}}}\n`;
    const trace = await readExecution({ file: 'flip.ndjson', chunks: [text] });
    return reportTrace(trace, model, ['flip.ndjson']).verdict;
  };
  return `${await verdictOf(1)}, ${await verdictOf(0)}`;
}

const cluster = clusterOf(['a1', 'a2', 'a3']);

/** The effects, in order, of an acceptor that receives a prepare request. */
export function roles(): string {
  const role = acceptor('a1', cluster);
  const message = { type: '1a', bal: 0 } as const;
  const { effects } = role.step(role.initial, { type: 'message', from: 'a2', message, chance: 0 });
  return effects.map(({ type }) => type).join(', ');
}

export function simulator(): string {
  const { learned, violations } = simulate(1, { cluster, values: ['v1'], faults: allFaults });
  return `${new Set(learned.map(({ val }) => val)).size} value chosen, ${violations.length} violations`;
}
