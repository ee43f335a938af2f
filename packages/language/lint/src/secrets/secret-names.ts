// What the name of an attribute or a key says about its value.

/** The words that mark a secret even inside a longer word, as in `PGPASSWORD`. */
const longWords = "passw(?:or)?d|passphrase|secret(?!ar|s?_?manager)|token(?!i[sz])|credential";
const shortWords =
  "(?<![a-z])(?:(?:admin|bind|db|key|pg|require|root|smtp|ssh|store|user)?(?:pass|pwd?)|pswd?|passcode|psk|pat$|(?:redis|rediscli|master)_?auth$|creds|salt|pepper|dsn|authorization|webhook_?url)(?![a-z])";
const keyKinds = "(?:api|access|account|auth|encryption|hmac|licen[cs]e|master|private|shared|signing)_?key(?!_?vault)";
const secretWord = `(?:${longWords}|${shortWords}|${keyKinds})`;
const hasSecretWord = new RegExp(secretWord);
const endsInSecretWord = new RegExp(`${secretWord}s?$`);

/** Matches names that only refer to or describe a secret, such as `secret_name` and `password_policy`. */
const describesSecret =
  /_(?:name|id|arn|ref|path|file|dir|prefix|type|mode|version|policy|policies|format|header|endpoint|url|uri|issuer|audience|provider|source|store|namespace|user|username|description|ttl|period|lifetime|duration|timeout|validity|cidr|scope|uses|units?|permissions?)s?$/;
/** Arguments of providers whose names only sound like those of secrets. */
const providerSettings = /(?:creation|client|idempotency|request)_token$|^(?:http_tokens|authorization)$/;
const providerChoice = /^(?:required|optional|NONE|CUSTOM|AWS_IAM|COGNITO_USER_POOLS)$/;

/** A boolean, or the location of a secret: an ARN, or a path such as `/shop/db/password`. */
const booleanOrLocation = /^(?:true|false|True|False|arn:\S+|(?:\/[a-z][a-z\d_.-]*){2,})$/;
const amount = /^(?:\d{1,7} ?[a-z]{0,7}|yes|no|on|off|none|enabled|disabled)$/i;
const numberOrDuration = /^(?:-?\d{1,10}|(?:[\d.]{1,10}(?:ms|[smhdwy])){1,4}|PT?(?:\d{1,7}[DHMS]T?){1,4})$/;

/** The secret ID of a role in Vault is a password, by default a UUID. Elsewhere a `secret_id` only names a secret. */
const vaultSecretId = /(?:(?<!key_?)vault|bao|app_?role)_secret_id$/;
const startOfUuid = /^[\da-f]{8}-[\da-f]{4}-/;

/** Identifiers, checksums and public keys look random, and are not secret. */
const publicValue =
  /(?:^|_)(?:id|identifier|sha\d*|md5|hash|base64sha256|digest|checksum|etag|commit|revision|version|image|image_tag|fingerprint|thumbprint(?:_list)?|public_key)s?$/;

/** Whether `text` is a secret as a whole, because its name has a word such as `password` or `token` anywhere. */
export function isNamedSecret(text: string, name: string): boolean {
  const words = snakeCase(name);
  if (text === "" || !hasSecretWord.test(words) || booleanOrLocation.test(text)) return false;
  if (providerSettings.test(words) && (words.endsWith("_token") || providerChoice.test(text))) return false;
  if (endsInSecretWord.test(words)) return true;
  if (vaultSecretId.test(words) || (words.endsWith("secret_id") && startOfUuid.test(text))) return true;
  if (words.includes("token_") && numberOrDuration.test(text)) return false;
  return !describesSecret.test(words) && !amount.test(text);
}

/** Whether `name` is one for an identifier, a checksum or a public key. */
export function isNameOfPublicValue(name: string): boolean {
  return publicValue.test(snakeCase(name));
}

function snakeCase(name: string): string {
  return name.replace(/(?<=[a-z])(?=[A-Z])|[.:/ -]/g, "_").toLowerCase();
}
