import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { compareEdited, compareModules, type Edit, project } from './edit.js';

const loop = 'for (const Q of k.Quorum) {';
const effect = 's.msgs.elements.pop()';
const end = '//# source';

describe('a wrong formula is reported at its line', () => {
  it.each<[string, Edit, string]>([
    [
      'a bound that only a high ballot reaches',
      ['Paxos/Phase2a', 'm.mbal >= 0', 'm.mbal >= 0 && m.mbal < 1000'],
      'Phase2a.ts:16',
    ],
    ['a deleted conjunct', ['Paxos/Phase2a', '&& Q.has(m.acc)', ''], 'Phase2a.ts:14'],
    [
      'a deleted conjunct that recurs',
      ['Paxos/TypeOK', '&& k.Value.has(m.val); //       val : Value]', '; // val : Value]'],
      // The export `isMessage` differs too, and is located only as a whole.
      'TypeOK.ts:20 TypeOK.ts:10',
    ],
    [
      'a captured variable',
      ['Paxos/Phase2a', '(mm) => m.mbal >= mm.mbal', '(m) => m.mbal >= m.mbal'],
      'Phase2a.ts:21',
    ],
    ['another LET', ['Paxos/Phase2a', 'exists(Q1b, ', 'exists(Q1bv, '], 'Phase2a.ts:17'],
    ['an unchanged variable', ['Paxos/Phase2b', 'except(s.maxBal, a, m.bal)', 's.maxBal'], 'Phase2b.ts:14'],
    [
      'a field that a later spread overwrites',
      ['Paxos/Phase1b', "'maxVal')", "'maxVal', 'maxBal')"],
      'Phase1b.ts:18',
    ],
    [
      'an argument of a correct operator',
      ['Voting/safety', 'VotedFor(s, a, c, v)', 'VotedFor(s, a, b, v)'],
      'safety.ts:37',
    ],
    [
      'another operator',
      ['Voting/safety', 'DidNotVoteAt(k, s, a, d)', 'CannotVoteAt(k, s, a, d)'],
      'safety.ts:39',
    ],
    [
      'a helper with many users',
      ['Voting/assumptions', 'range(low, high)', 'range(low, high - 1)'],
      'assumptions.ts:21',
    ],
    ['an index from 1', ['Voting/actions', 'vt[0] !== b', 'vt[1] !== b'], 'actions.ts:29'],
    ['a negated test', ['ReplicatedLog/leader', 'R.size !== 0', 'R.size === 0'], 'leader.ts:24'],
    ['a command in front', ['Log/definitions', '[...s.log, c]', '[c, ...s.log]'], 'definitions.ts:34'],
    ['an extra field allowed', ['Paxos/TypeOK', "hasDomain(m, 'type', 'bal')", 'true'], 'TypeOK.ts:10'],
    ['recursion', ['Paxos/Send', 'return including(s.msgs, m);', 'return Send(s, m);'], 'Send.ts:7'],
    ['a wrong label', ['Paxos/Next', "'Phase2a', [b, v]", "'Phase2a', [v, b]"], 'Next.ts:15'],
    ['a weaker assumption', ['MultiPaxos/constants', 's > 0', 's >= 0'], 'constants.ts:36'],
  ])('%s', async (_, edit, place) => {
    const { differences } = await compareEdited(edit);
    expect([...new Set(differences.map(({ code }) => `${basename(code.file)}:${code.line}`))]).toEqual(
      place.split(' '),
    );
  });
});

describe('a wrong table or export is a difference', () => {
  it.each<[string, Edit]>([
    ['another action', ['Paxos/specification', 'bodyOf(Phase2b)', 'bodyOf(Phase1b)']],
    ['swapped parameters', ['Paxos/specification', '(k, s, b, v) => Phase2a', '(k, s, v, b) => Phase2a']],
    [
      'another domain',
      ['Paxos/specification', "Phase1b: { formals: { a: 'Acceptor' }", "Phase1b: { formals: { a: 'Value' }"],
    ],
    ['a missing action', ['Paxos/specification', 'Phase1a: {', '// Phase1a: {']],
    [
      'an unknown action',
      ['Paxos/specification', 'actions: {', 'actions: { Reset: { formals: {}, next: Init },'],
    ],
    [
      'other abstract constants',
      ['Paxos/specification', '(k) => k,', '(k) => ({ ...k, Value: k.Acceptor }),'],
    ],
    [
      'a changed abstract specification',
      ['Paxos/specification', 'above: Voting', 'above: { ...Voting, Next }'],
    ],
    [
      'the wrong range of an instance',
      ['ReplicatedLog/specification', "V: { formals: { s: 'Slot' }", "V: { formals: { s: 'Ballot' }"],
    ],
    [
      'a weaker abstract specification',
      ['ReplicatedLog/specification', 'withoutProperties(LogByOne)', 'withoutProperties(Log)'],
    ],
    ['a missing constant', ['Paxos/module', 'None: scalar,', '']],
    ['a missing refinement', ['MultiPaxosLeader/specification', '...MultiPaxos.refinements,', '']],
    [
      'a mapping to an extended module',
      [
        'MultiPaxosLeader/specification',
        '(_, state) => state,',
        '(_, state) => ({ ...state, maxBal: state.accepted }),',
      ],
    ],
    ['an inherited Init', ['MultiPaxosLeader/specification', '(k) => MultiPaxos.Init(k)', 'function* () {}']],
    [
      'changed constants',
      ['MultiPaxosLeader/specification', 'return k;', 'return { ...k, Command: k.Acceptor };'],
    ],
    ['a missing assumption', ['Paxos/constants', 'assumeVoting(module, k);', '']],
    [
      'another export',
      ['Paxos/index', "{ Phase2b } from './Phase2b.js'", "{ Phase1b as Phase2b } from './Phase1b.js'"],
    ],
    ['an export with swapped parameters', ['Paxos/Send', '(s, m) => {', '(m, s) => {']],
    ['a function for an array', ['MultiPaxos/slots', 'return sequenceOn(', 'return functionOn(']],
  ])('%s', async (_, edit) => {
    expect((await compareEdited(edit)).differences).not.toEqual([]);
  });
});

describe('JavaScript that only resembles the formula is a difference', () => {
  it.each<[string, Edit]>([
    ['=== on records', ['MultiPaxos/inductive-invariant', 'equal(r, NoVote(k))', 'r === NoVote(k)']],
    ['==', ['Paxos/Phase2a', 'm.mval === v', 'm.mval == v']],
    ['a truthy number', ['Paxos/Phase1a', 'bal: b }', 'bal: !!b }']],
    ['&& on a number', ['Paxos/Phase1a', 'bal: b }', 'bal: b && true }']],
    ['return for continue', ['Paxos/Phase2b', 'continue;', 'return;']],
    ['break for continue', ['Paxos/Phase2b', 'continue;', 'break;']],
    ['a return after the first yield', ['Paxos/Phase2b', '};\n    }', '}; return;\n    }']],
    ['yield for yield*', ['Paxos/Next', "yield* steps('Phase1a'", "yield steps('Phase1a'"]],
    ['a dropped action', ['Paxos/Next', "yield* steps('Phase1a'", "steps('Phase1a'"]],
    ['a renamed import', ['Paxos/Phase2a', 'filter, forAll }', 'filter, exists as forAll }']],
    ['a shadowed helper', ['Paxos/Phase2a', loop, `${loop} const forAll = exists;`]],
    [
      'a hoisted function',
      ['Paxos/Phase2a', '    }\n});', '    }\n return; function forAll() { return true; } });'],
    ],
    ['a hoisted var', ['Paxos/Phase1a', '    };\n});', '    };\n return; { var UNCHANGED; } });']],
    [
      'an iterator with a name',
      ['Voting/safety', 'return forAll(ballots(0, b - 1),', 'const r = ballots(0, b - 1); return forAll(r,'],
    ],
    ['a callback that reads the index', ['Paxos/Init', '() => -1', '(a, i) => -1']],
    ['an array for a set', ['Paxos/Init', 'set([])', '[]']],
    [
      'a sequence indexed from 0',
      ['ReplicatedLog/invariants', 'at(at(state.done, a), s)', 'at(state.done, a)[s]'],
    ],
    [
      'the length of a function',
      ['ReplicatedLog/execution', 'at(state.done, a).length + 1', 'state.done.length + 1'],
    ],
    ['findLast', ['ReplicatedLog/mappings', 'W.elements.find(', 'W.elements.findLast(']],
    ['an async predicate', ['Paxos/Phase2a', '(m) => m.mbal >= 0', 'async (m) => m.mbal >= 0']],
    [
      'a generator as a predicate',
      ['Paxos/Phase2a', '(m) => m.mbal >= 0', 'function* (m) { return m.mbal >= 0; }'],
    ],
    ['a getter', ['Paxos/Phase1a', 'bal: b }', 'get bal() { return b; } }']],
    ['a case that falls through', ['Paxos/TypeOK', "case '1a': return", "case '1a': "]],
    ['a default of true', ['Paxos/TypeOK', 'default: return false', 'default: return true']],
    ['an assignment', ['Paxos/Phase2a', loop, `s.msgs = s.msgs; ${loop}`]],
    ['an effect in an unused constant', ['Paxos/Phase2a', loop, `const x = ${effect}; ${loop}`]],
    [
      'an effect in a default parameter',
      ['Paxos/Phase2a', '(m) => m.mbal >= 0', `(m = ${effect}) => m.mbal >= 0`],
    ],
    ['an effect in the check of an argument', ['Paxos/module', '=> at(s.maxBal, a)', `=> ${effect}`]],
    [
      'an effect in advice',
      ['Voting/quorum-advice', 'return () =>', 'k.Quorum.elements.pop(); return () =>'],
    ],
    ['a table that is changed afterwards', ['Paxos/specification', end, `Paxos.Next = Init;\n${end}`]],
    [
      'an assumption under a condition',
      ['Paxos/constants', 'assumeVoting(module', 'if (k.Value.size > 9) assumeVoting(module'],
    ],
    ['an unknown module', ['Paxos/Send', 'import {', "import 'node:fs'; import {"]],
    ['a missing file', ['Paxos/Send', 'import {', "import './none.js'; import {"]],
  ])('%s', async (_, edit) => {
    expect((await compareEdited(edit)).differences).not.toEqual([]);
  });
});

describe('a harmless edit keeps the formula', () => {
  it.each<[string, Edit]>([
    ['a renamed variable', ['Paxos/Phase2a', '(mm) => m.mbal >= mm.mbal', '(other) => m.mbal >= other.mbal']],
    ['a mirrored comparison', ['Paxos/Phase2b', 'm.bal >= at(s.maxBal, a)', 'at(s.maxBal, a) <= m.bal']],
    ['< for a negated >=', ['Paxos/Phase2b', '!(m.bal >= at(s.maxBal, a))', 'm.bal < at(s.maxBal, a)']],
    ['> -1 for >= 0', ['Paxos/Phase2a', 'm.mbal >= 0', 'm.mbal > -1']],
    ['size > 0', ['MultiPaxos/slots', '.size !== 0', '.size > 0']],
    [
      'the dual quantifier',
      [
        'Paxos/Phase2a',
        "exists(s.msgs, (m) => m.type === '2a' && m.bal === b)",
        "!forAll(s.msgs, (m) => m.bal !== b || m.type !== '2a')",
      ],
    ],
    ['a method of a set', ['Paxos/Phase2a', 'exists(s.msgs, ', 's.msgs.some(']],
    [
      'an extracted helper',
      [
        'Paxos/Phase2a',
        '(m) => m.mbal >= 0',
        'hasVoted',
        end,
        `function hasVoted({ mbal }) { return mbal >= 0; }\n${end}`,
      ],
    ],
    [
      'a spread state',
      ['Paxos/Phase1a', "...UNCHANGED(s, 'maxBal', 'maxVBal', 'maxVal'),", '', 'yield {', 'yield { ...s,'],
    ],
    [
      'a nested if',
      [
        'Paxos/Phase2b',
        "if (!(m.type === '2a'))\n            continue;",
        "if (m.type === '2a') {",
        '};\n    }',
        '}; }\n    }',
      ],
    ],
    [
      'exchanged branches',
      ['ReplicatedLog/execution', 't <= s ? NoVote(k) : at(f, t)', 't > s ? at(f, t) : NoVote(k)'],
    ],
    ['export *', ['Paxos/index', 'export { Phase2b } from', 'export * from']],
  ])('%s', async (_, edit) => {
    expect(await compareEdited(edit)).toMatchObject({ differences: [], unproven: [] });
  });
});

describe('an edited module', () => {
  it.each([
    ['another guard', 'maxBal[a] <= b', 'maxBal[a] < b', 'Voting!VoteFor', undefined],
    [
      'another assumption',
      'VARIABLES',
      'ASSUME Value # {}\nVARIABLES',
      'Voting',
      'the code lacks a part of the TLA+',
    ],
    ['a CASE', 'maxBal[a] <= b', 'CASE maxBal[a] <= b -> TRUE [] OTHER -> FALSE', undefined, undefined],
    ['another operator', '0..(b-1)', '0..(b*1)', 'Voting!SafeAt', undefined],
    ['@ for the old value', 'votes[a] \\cup {<<b, v>>}', '@ \\cup {<<b, v>>}', undefined, undefined],
  ])('with %s', async (_, from, to, definition, note) => {
    const specs = mkdtempSync(join(tmpdir(), 'synod-formulas-'));
    try {
      cpSync(join(project.specs, 'Consensus.tla'), join(specs, 'Consensus.tla'));
      const text = readFileSync(join(project.specs, 'Voting.tla'), 'utf8');
      expect(text).toContain(from);
      writeFileSync(join(specs, 'Voting.tla'), `\uFEFF${text.replace(from, to).replaceAll('\n', '\r\n')}`);
      const { differences } = await compareModules(['Voting'], specs);
      expect(differences.map((found) => [found.definition, found.note])).toEqual(
        definition ? [[definition, note]] : [],
      );
    } finally {
      rmSync(specs, { recursive: true });
    }
  });
});
