import { assertConforms, type SnapshotAdapter } from '@synod/model-testing/internal';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { modelOfText } from '../../trace-validation/test/text-model.js';

const model = await modelOfText(
  String.raw`---- MODULE Invoice ----
VARIABLE status
Init == status = "open"
Charge == /\ status \in {"open", "overdue"}
          /\ status' \in {"paid", IF status = "open" THEN "overdue" ELSE "void"}
Appeal == status = "void" /\ status' = "open"
Next == Charge \/ Appeal
====`,
  'INIT Init NEXT Next',
);

function invoice(fixedOutcome?: string): SnapshotAdapter {
  let status: string;
  return {
    reset() {
      status = 'open';
    },
    step(_action, _params, expected) {
      if (expected === undefined) return false;
      status = fixedOutcome ?? (expected['status'] as string);
      return true;
    },
    observe: () => ({ status }),
    snapshot: () => status,
  };
}

afterEach(() => void vi.restoreAllMocks());

describe.each([true, false])('with snapshot: %s', (snapshot) => {
  it('names only the action that chooses, the transitions left out, and the remedy', async () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    await assertConforms({ ...model, name: `Invoice ${snapshot}` }, invoice('paid'), { snapshot });
    expect(warn.mock.calls.join()).toMatch(/outcomes of Charge were never seen.* 4 of 5 .*third argument/);
  });

  it('lists nothing once the adapter steers', async () => {
    const warn = vi.spyOn(console, 'warn');
    await assertConforms(model, invoice(), { snapshot });
    expect(warn).not.toHaveBeenCalled();
  });

  it('does not blame the program for outcomes that are not observed', async () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
    await assertConforms(
      model,
      { ...invoice(), observe: () => ({}) },
      { snapshot, hiddenVariables: ['status'] },
    );
    expect(warn.mock.calls.join()).not.toContain('never seen');
  });
});
