import type { S3Settings } from "./s3-settings.js";

/** The configured endpoint of a service, else that of AWS. */
export function serviceUrl(service: keyof S3Settings["endpoints"], settings: S3Settings): string {
  const { endpoints, identity, usesFips, usesDualStack } = settings;
  const region = (service === "sts" && identity.stsRegion) || settings.region;
  // In GovCloud, the regular endpoints of STS and DynamoDB are the FIPS ones.
  const fips = usesFips && (service === "s3" || !region.startsWith("us-gov-")) ? "-fips" : "";
  const dualStack = usesDualStack && service === "s3" ? ".dualstack" : "";
  const domain = region.startsWith("cn-") ? "amazonaws.com.cn" : "amazonaws.com";
  return endpoints[service] || `https://${service}${fips}${dualStack}.${region}.${domain}`;
}
