// A JSON number that is no 32-bit integer is kept as a typed model value, whose name is that number. It can be stored,
// printed and tested for equality, and any other use is an error.

/** No name in a cfg file matches this. */
const numberName = /^-?\d+(?:\.\d+)?(?:e[+-]\d+)?$/;

/** A number that needs more zeros is written with an exponent. */
const maxZeros = 30;

export const isNumberName = (name: string): boolean => numberName.test(name);

/** Whether a model value cannot be compared with values of other types, as `A_1` cannot. */
export const isTypedName = (name: string): boolean =>
  (name.length > 2 && name[1] === '_') || isNumberName(name);

/** The exact value of a JSON number, given its text. Equal numbers get the same name. */
export function jsonNumber(source: string): number | symbol {
  const text = /^-?[1-9]\d{0,20}$/.test(source) ? source : canonicalText(source);
  const integer = Number(text) | 0;
  return String(integer) === text ? integer : Symbol(text);
}

function canonicalText(source: string): string {
  const [, sign, whole = '', fraction = '', power = '0'] =
    /^(-?)(\d+)(?:\.(\d+))?(?:e(.+))?$/i.exec(source) ?? [];
  const significant = `${whole}${fraction}`.replace(/^0+/, '');
  const digits = significant.slice(0, significant.search(/[1-9]0*$/) + 1);
  if (digits === '') return '0';
  const exponent = BigInt(power) + BigInt(significant.length - digits.length - fraction.length);
  const shift = Number(exponent);
  if (shift > maxZeros || -shift > maxZeros + digits.length)
    return `${sign}${digits}e${shift > 0 ? '+' : ''}${exponent}`;
  if (shift >= 0) return `${sign}${digits}${'0'.repeat(shift)}`;
  const padded = digits.padStart(1 - shift, '0');
  return `${sign}${padded.slice(0, shift)}.${padded.slice(shift)}`;
}
