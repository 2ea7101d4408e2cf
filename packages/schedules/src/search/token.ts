// A token is CHECKSUM.RULES.OPTIONS.TIMES, without its empty last parts. One of 1.1.0 is CHECKSUM-OPTIONS.
import { createHash } from 'node:crypto';
import { rejectOptions } from '@synod/tla/internal';
import type { Plan } from '../run/plan.js';
import type { Run } from '../run/run.js';
import { withoutUuids } from '../run/sandbox.js';

const legacyFormat = /^[\da-f]{6}((?:-\d+)*)$/;
const format = /^[\da-f]{6}\.([eprf])(c?)(?:([sw])((?:-[ijt]\d*n\d+)*))?(?:\.([\d-]*)(?:\.([\d-]+))?)?$/;

/** The checksum covers the steps, so that a token is not mistaken for a schedule of other code. */
export function tokenOf({ decisions, story, plan, sandbox }: Run): string {
  const labels = story.flatMap((entry) => ('job' in entry ? [entry.job.label, entry.microtasks] : []));
  const { isLegacy, isRandom, hasFewRepeats, boundsPolls, foreground, awaitsTicks } = plan.rules;
  const steps = JSON.stringify(labels);
  const checksum = createHash('sha256')
    .update(isLegacy === true ? steps : withoutUuids(steps))
    .digest('hex')
    .slice(0, 6);
  const options = withoutLastZeros(decisions.map(({ option }) => option));
  if (isLegacy === true) return [checksum, ...options].join('-');
  const stalls = foreground === undefined ? '' : [awaitsTicks === true ? 'w' : 's', ...foreground].join('-');
  const exhaustive = boundsPolls === true ? 'p' : 'e';
  const mode = isRandom !== true ? exhaustive : hasFewRepeats === true ? 'f' : 'r';
  const rules = mode + (sandbox.cryptoRandom === undefined ? '' : 'c') + stalls;
  const times = withoutLastZeros(plan.times ?? []);
  return [checksum, rules, options.join('-'), times.join('-')].join('.').replace(/\.+$/, '');
}

/** @throws InputError `options` */
export function replayPlan(token: string): Plan & { readonly seedsCrypto?: boolean } {
  const legacy = legacyFormat.exec(token);
  if (legacy !== null) return { rules: { isLegacy: true }, pick: picking(legacy[1]) };
  const [, mode, crypto, stalls, foreground, options, times] =
    format.exec(token) ?? rejectOptions(`"replay" must be the token that a failure printed, got "${token}".`);
  const stallRules =
    stalls === undefined ? {} : { foreground: listOf(foreground), awaitsTicks: stalls === 'w' };
  return {
    rules: {
      isRandom: mode === 'r' || mode === 'f',
      hasFewRepeats: mode === 'f',
      boundsPolls: mode === 'p',
      ...stallRules,
    },
    seedsCrypto: crypto === 'c',
    pick: picking(options),
    times: listOf(times).map(Number),
  };
}

function picking(text: string | undefined): Plan['pick'] {
  const options = listOf(text).map(Number);
  return (_, depth) => options[depth] ?? 0;
}

function listOf(text = ''): readonly string[] {
  return text.split('-').filter(Boolean);
}

function withoutLastZeros(numbers: readonly number[]): readonly number[] {
  return numbers.slice(0, numbers.findLastIndex((number) => number > 0) + 1);
}
