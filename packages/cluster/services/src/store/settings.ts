import type { StoreSettings } from './commands.js';

export type SettingName = keyof StoreSettings;

export const defaultSettings: { readonly [Name in SettingName]: NonNullable<StoreSettings[Name]> } = {
  quotaBytes: 1024 ** 3,
  /** Unless an operator sets a limit, this much history is kept, however old it is and however full the store is. */
  historyBytes: 64 * 1024 ** 2,
  historyRetentionSeconds: 600,
  autoCompaction: true,
  maxRequestBytes: 1.5 * 1024 ** 2,
  maxTxnOps: 128,
};

export const settingNames: readonly SettingName[] = Object.keys(defaultSettings) as SettingName[];

/** The valid range of each numeric setting. The state machine relies on these ranges, so a release must never narrow them. */
const ranges = {
  quotaBytes: [1, Number.MAX_SAFE_INTEGER],
  historyBytes: [0, Number.MAX_SAFE_INTEGER],
  historyRetentionSeconds: [1, 365 * 86_400],
  maxRequestBytes: [1024, 12 * 1024 ** 2],
  maxTxnOps: [1, 32_768],
} as const;

/** The size limit of a store's log entries: the largest request, plus the encoding of its operations. */
export const maxStoreCommandBytes: number = ranges.maxRequestBytes[1] + 3 * 1024 ** 2;

/** @returns a description of the valid values, or undefined if `value` is valid */
export function validateSetting(name: SettingName, value: unknown): string | undefined {
  if (name === 'autoCompaction') return typeof value === 'boolean' ? undefined : 'true or false';
  const [min, max] = ranges[name];
  const isValid = Number.isInteger(value) && (value as number) >= min && (value as number) <= max;
  return isValid ? undefined : `an integer from ${min} to ${max}`;
}

/** Settings are stored in notes (metadata outside the key space), which earlier versions replicate unchanged. */
export function settingNoteName(name: SettingName): string {
  return `setting ${name}`;
}

export function settingsFromNotes(notes: ReadonlyMap<string, string>): StoreSettings {
  const entries = settingNames.flatMap((name) => {
    const text = notes.get(settingNoteName(name));
    if (text === undefined) return [];
    const value = text === 'true' || text === 'false' ? text === 'true' : Number(text);
    // Ignore invalid values, because any client can write a note.
    return validateSetting(name, value) === undefined ? [[name, value]] : [];
  });
  return Object.fromEntries(entries) as StoreSettings;
}

/**
 * The version-gated settings, which apply only once all members support them. They change which commands are rejected,
 * so older members that ignore them would diverge.
 */
export const gatedSettings: readonly SettingName[] = ['autoCompaction', 'maxRequestBytes', 'maxTxnOps'];

export function hasVersionGatedSettings(settings: StoreSettings): boolean {
  return gatedSettings.some((name) => settings[name] !== undefined);
}
