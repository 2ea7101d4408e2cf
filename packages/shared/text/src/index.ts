/**
 * Internal API: for Synod's own packages. It can change in any release.
 *
 * @packageDocumentation
 */

export {
  concatBytes,
  createTranscoder,
  decode,
  decodeLossy,
  decodeUtf8,
  encodeText,
  encodingOf,
  endsInsideCharacter,
  hasInvalidBytes,
  invalidBytesMessage,
  type Reject,
  requireValid,
  type Transcoder,
} from './encoding.js';
