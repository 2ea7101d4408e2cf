import type { OptionRule } from '@synod/tla/internal';

/** The rule for an option that takes one of a few words. */
export function oneOf(words: readonly string[]): OptionRule {
  return [`one of ${words.join(', ')}`, (value) => typeof value === 'string' && words.includes(value)];
}
