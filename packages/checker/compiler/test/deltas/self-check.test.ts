import { expect, it, vi } from 'vitest';
import { newFrame, Trees } from '../../src/deltas/trees.js';
import { engineOf, expectSameResults, exploreForced, explorePlain, modelOf, transcript } from './support.js';

const { raw } = String;

/** Reads of the first variable, which has the cells 0 and 1, get the right answer but are left out of the trees. */
function plantMissingRead(): void {
  // oxlint-disable-next-line typescript/unbound-method -- called with its receiver
  const { read } = Trees.prototype;
  vi.spyOn(Trees.prototype, 'read').mockImplementation(function (this: Trees, id) {
    const { frame } = this;
    if (id === 0 || id === 1) this.frame = newFrame(false);
    const answer = read.call(this, id);
    this.frame = frame;
    return answer;
  });
}

const missedStates = modelOf(raw`VARIABLE x
Init == x = 0
Next == x' = (x + 1) % 5`);

const missedViolation = modelOf(
  raw`VARIABLES copy, x
Init == copy = 0 /\ x = 0
Next == x' = (x + 1) % 5 /\ copy' = x
Inv == copy < 3`,
  'INVARIANT Inv',
);

const falseViolation = modelOf(
  raw`VARIABLES free, owners
Init == free = TRUE /\ owners = {}
Next == \E p \in S : free /\ free' = FALSE /\ owners' = owners \cup {p}
Inv == Cardinality(owners) < 2`,
  'INVARIANT Inv CHECK_DEADLOCK FALSE',
);

const falseDeadlock = modelOf(raw`VARIABLES done, x
Init == done = FALSE /\ x = 0
Finish == x = 0 /\ x' = 1 /\ done' = TRUE
Idle == done /\ UNCHANGED <<done, x>>
Next == Finish \/ Idle`);

it.each([
  ['states', missedStates],
  ['a violation', missedViolation],
])('the comparison with the plain evaluator notices a missing read that hides %s', async (_, model) => {
  plantMissingRead();
  const result = await exploreForced(await engineOf(model), {});
  expect(result.usedLearnedDeltas).toBe(true);
  expect(result.warnings).toBeUndefined();
  expect(transcript(result)).not.toEqual(transcript(await explorePlain(model)));
});

it.each([
  ['the successors of a state', missedStates, 1],
  ['the value of a check', missedViolation, 1],
  ['a step of the counterexample', falseViolation, Infinity],
  ['a deadlock', falseDeadlock, Infinity],
])('a search warns and recovers if a missing read falsifies %s', async (subject, model, auditInterval) => {
  const { plain, usedDeltas } = await expectSameResults(model);
  expect(usedDeltas).toBe(true);
  plantMissingRead();
  const { warnings, ...result } = await exploreForced(await engineOf(model), { auditInterval });
  expect(warnings).toEqual([expect.stringMatching(`failed their self-check.*${subject}`)]);
  expect(result.usedLearnedDeltas).toBeUndefined();
  expect(transcript(result)).toEqual(transcript(plain));
});
