terraform {
  required_providers {
    kubectl = { source = "hashicorp/kubectl" }
  }
}

variable "kubeconfig" {}
variable "tag" {}
variable "password" { sensitive = true }

provider "kubernetes" { config_path = var.kubeconfig }
provider "kubectl" { config_path = var.kubeconfig }
provider "helm" { kubernetes = { config_path = var.kubeconfig } }
provider "vault" { skip_child_token = true }

locals {
  image = "registry.invalid/shop:${var.tag}"
  url   = "postgres://shop:${var.password}@db.internal/orders"
}

resource "helm_release" "templated" {
  name   = "shop-templated"
  chart  = "./chart"
  values = [templatefile("values.tftpl", { image = local.image, password = var.password })]
}

resource "helm_release" "encoded" {
  name   = "shop-encoded"
  chart  = "./chart"
  values = [yamlencode({ image = local.image, db = { password = var.password } })]
}

resource "helm_release" "set" {
  name  = "shop-set"
  chart = "./chart"
  set   = [{ name = "image", value = local.image }, { name = "db.password", value = var.password }]
}

resource "kubernetes_manifest" "report" {
  manifest = yamldecode(templatefile("deployment.tftpl", { name = "report", tag = var.tag, password = var.password }))
}

resource "kubectl_manifest" "export" {
  yaml_body        = templatefile("deployment.tftpl", { name = "export", tag = var.tag, password = var.password })
  wait_for_rollout = false
}

module "worker" {
  source = "./worker"
  image  = local.image
  url    = local.url
}

resource "kubernetes_config_map_v1" "settings" {
  metadata { name = "shop-settings" }
  data = { image = local.image, url = local.url }
}

resource "vault_kv_secret_v2" "database" {
  mount     = "secret"
  name      = "shop-database"
  data_json = jsonencode({ host = "db.internal", password = var.password })
}

output "image" {
  value = kubernetes_manifest.report.object.spec.template.spec.containers[0].image
}
